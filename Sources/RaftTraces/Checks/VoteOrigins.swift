import Raft

/// Tells the votes that a node cast from those that it merely kept when it entered a new term.
struct VoteOrigins {
  private struct Key: Hashable {
    let node: Node
    let term: Int
  }

  private var kept: [Key: Int] = [:]

  init(_ replay: Replay) {
    guard replay.messages.kinds.contains(.vote) else { return }
    for node in replay.allNodes where replay[node].reported.intersection([.receive, .gap]) == .receive {
      let history: NodeHistory = replay[node]
      // For each term, the nodes that this one has heard from in it. A term of 0 stands for a message that may be from any.
      var (senders, entered): ([Int: UInt64], [(line: Int, term: Int, vote: Node)]) = ([:], [])
      for line in history.lines.indices.dropFirst() {
        if history.lines[line].kind == .receive {
          guard let message = replay.message(node, at: line) else {
            senders[0] = .max
            continue
          }
          if message.kind?.isResponse != true { senders[message.details.term ?? 0, default: 0] |= 1 << UInt64(message.from) }
        } else if history.lines[line].kind == .send, let message = replay.message(node, at: line), message.kind == .vote {
          senders[message.details.term ?? 0, default: 0] |= 1 << UInt64(node)
        }
        let (state, before): (NodeState, NodeState) = (history[line], history[line - 1])
        guard let term = state.term, term > before.term ?? .max, case .node(let vote)? = state.vote, state.vote == before.vote,
          vote != node || state.role == .follower
        else { continue }
        entered.append((line, term, vote))
      }
      for (line, term, vote) in entered where (senders[term, default: 0] | senders[0, default: 0]) & 1 << UInt64(vote) == 0 {
        let window: NodeHistory.Window = replay.termWindow(of: node, from: line)
        if vote != node || window.lines.allSatisfy({ history[$0].role != .candidate }) { kept[Key(node: node, term: term)] = line }
      }
    }
  }

  /// The line at which the node entered the term with a vote for a node that never asked for it in that term.
  func lineKeepingVote(of node: Node, in term: Int) -> Int? { kept[Key(node: node, term: term)] }
}
