import RaftExplanation
import RaftSimulation
import TerminalUI

extension NodeRow {
  /// Roles are letters first: L C F, P for a pre-candidate, o for a learner, who looks on, X for a crashed node, - for one that is no member.
  var letter: String {
    if isUnknown { return "?" }
    if !isAlive { return "X" }
    if isLearner { return "o" }
    if !isMember && role == .follower { return "-" }
    return switch role {
    case .leader: "L"
    case .candidate: "C"
    case .preCandidate: "P"
    case .follower: "F"
    }
  }

  /// The look of its name and its role.
  var paint: StyleRole {
    if !isAlive { return .crashed }
    if isLearner { return .learner }
    return switch role {
    case .leader: .leader
    case .candidate, .preCandidate: .candidate
    case .follower: .follower
    }
  }
}
