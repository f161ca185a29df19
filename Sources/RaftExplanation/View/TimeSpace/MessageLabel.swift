import Raft
import RaftSimulation

extension InFlightMessage {
  /// The message in as few letters as tell it from others beside it: `App 3`, `ack 3`, `yes`. Its first word says what kind it is.
  public var label: String {
    let index = Self.text(of: message.entries)
    let value = message.entries.count == 1 ? message.entries.first.map { EntryValue($0).tag } : nil
    return switch message.kind {
    case .append: message.entries.isEmpty ? "App" : "App \(index)"
    case .appendResponse: message.reject ? "no match" : "ack \(message.index)"
    case .vote: "Vote?"
    case .preVote: "PreVote?"
    case .voteResponse, .preVoteResponse: message.reject ? "no" : "yes"
    case .snapshot: "Snap \(message.snapshot?.index ?? 0)"
    case .propose: "Prop \(message.entries.first.map { EntryValue($0).tag } ?? "")"
    case .fastProposal: "Prop \(value ?? index)"
    case .fastVote: message.reject ? "taken" : "vote \(value ?? index)"
    case .readIndex: "read?"
    case .readIndexResponse: "read \(message.index)"
    case .heartbeat: "Beat"
    case .heartbeatResponse: "ack beat"
    case .timeoutNow: "TimeoutNow"
    default: String(message.kind.description.dropFirst(3))
    }
  }

  /// `3`, or `3-5`.
  private static func text(of entries: [Entry]) -> String {
    guard let first = entries.first, let last = entries.last else { return "" }
    return first.index == last.index ? "\(first.index)" : "\(first.index)-\(last.index)"
  }
}
