import Raft

/// Finds a program that prints its roles under each other's names, by comparing the names with what the nodes do.
struct RoleNames {
  /// The names that are printed for the nodes that act in one role.
  private struct Usage {
    let role: TraceRole
    /// Completes "a node that".
    let deed: String
    var samples: [(name: TraceRole, position: Int32)] = []

    /// The name in more than two thirds of the samples. A correct program may be caught between two roles now and then.
    var usualName: TraceRole? { TraceRole.allCases.first { name in 3 * samples.count { $0.name == name } > 2 * samples.count } }

    var isMisnamed: Bool { usualName != role }
    var firstPosition: Int32 { samples.filter { $0.name == usualName }.map { $0.position }.min() ?? 0 }
  }

  /// The names don't change during a run, so its beginning is enough.
  private static let linesPerNodeMax: Int = 2000

  private let replay: Replay
  private var following = Usage(role: .follower, deed: "has just started or grants a vote")
  private var campaigning = Usage(role: .candidate, deed: "asks for votes")
  private var leading = Usage(role: .leader, deed: "has won an election")

  init(_ replay: Replay) {
    self.replay = replay
    for history in replay.nodes {
      let lines = history.lines.prefix(Self.linesPerNodeMax)
      guard let first = lines.first(where: { $0.state.role != nil }), let name = first.state.role else { continue }
      let isFresh = first.state.term == 0 || (first.state.term == 1 && first.state.vote == .nobody)
      if isFresh { following.samples.append((name, first.position)) }
      if history.reported.contains(.send) {
        readMessages(in: lines)
      } else if isFresh {
        readVictories(in: lines, followerName: name)
      }
    }
  }

  /// Only a node's first request of each kind in a term counts, because it may send later ones after its role has changed.
  private mutating func readMessages(in lines: ArraySlice<NodeLine>) {
    var lastCampaignTerm = 0
    var lastLedTerm = -1
    for line in lines where line.kind == .send {
      guard let message = replay.messages.message(at: line.position), !message.isToSelf else { continue }
      guard let name = line.state.role, let term = line.state.term else { continue }
      // A program that prints its state late may still show its previous role. A message's term of 0 is read as unknown.
      let isStateCurrent = message.details.term.map { $0 == term } ?? (term == 0 || replay.isInOrder)
      guard isStateCurrent else { continue }
      if message.isGrant {
        following.samples.append((name, line.position))
      } else if message.kind == .vote && term > lastCampaignTerm {
        lastCampaignTerm = term
        campaigning.samples.append((name, line.position))
      } else if message.isAppend && term > lastLedTerm {
        lastLedTerm = term
        leading.samples.append((name, line.position))
      }
    }
  }

  /// Without messages, a victory shows as a change between the other two roles within a term.
  private mutating func readVictories(in lines: ArraySlice<NodeLine>, followerName: TraceRole) {
    for (before, after) in zip(lines, lines.dropFirst()) where before.state.term == after.state.term {
      guard let oldName = before.state.role, let newName = after.state.role, oldName != newName else { continue }
      guard oldName != followerName, newName != followerName, oldName != .preCandidate, newName != .preCandidate else { continue }
      campaigning.samples.append((oldName, before.position))
      leading.samples.append((newName, after.position))
    }
  }

  /// The first line with a wrong name, and the advice. Nil if the names fit, or if a bug in the protocol explains them as well.
  var mistake: (position: Int32, cause: String)? {
    let usages = [following, campaigning, leading].filter { !$0.samples.isEmpty }
    // A node that fails to change its role acts in two roles under one name.
    guard Set(usages.compactMap { $0.usualName }).count == usages.count else { return nil }
    let misnamed = usages.filter { $0.isMisnamed }
    guard let first = misnamed.first, let name = first.usualName else { return nil }
    // If the test counts too many leaders too, the nodes really believe that they lead.
    let hasIdleLeaders = name == .leader && first.samples.count > 1 && replay.complaint?.kind != .wrongLeader
    guard misnamed.count > 1 || hasIdleLeaders else { return nil }
    let cause =
      "the roles seem to be misnamed: a node that \(first.deed) is printed as a \(name.name), not as a \(first.role.name); "
      + "check which name each of your role constants gets"
    return (first.firstPosition, cause)
  }
}
