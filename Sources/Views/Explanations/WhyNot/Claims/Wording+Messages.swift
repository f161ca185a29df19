import Raft
import Runs
import Simulation
import TextFormats

extension Wording {
  static func pendingWrites(_ node: NodeID, _ count: Int, _ only: StorageWrite?) -> String {
    let wait: String = only.map { "has not written \($0.phrase(at: node)) to disk yet" } ?? "is waiting for its disk"
    return "\(wait) (\(counted(count, "write")) queued)"
  }

  func phrase(_ fault: Fault) -> Phrase {
    let fix: String = " (fix: \(commands(fault.fix)))"
    return switch fault {
    case .down(let node): (node, "is down" + fix)
    case .armedCrash(let node): (node, "is set to crash at its next write" + fix)
    case .stalledDisk(let node): (node, "has a stalled disk" + fix)
    case .pausedApplication(let node): (node, "has stopped applying entries" + fix)
    case .cut(let link): (nil, "the link \(link.phrase) is cut" + fix)
    case .blocked(let link, let kind): (nil, "the link \(link.phrase) blocks \(messageNames.name(of: kind))" + fix)
    case .lossy(let link, let percent): (nil, "the link \(link.phrase) loses \(percent)% of its messages" + fix)
    case .held(let number, let link): (nil, "message \(number) \(link.phrase) is held back" + fix)
    case .slow(let link, let time, _): (nil, "the link \(link.phrase) takes \(time / 1000) ms" + fix)
    case .delayed(let number, let link, let time): (nil, "message \(number) \(link.phrase) is not due for \(time / 1000) ms" + fix)
    case .clock(let node, let percent): (node, "has a clock that runs at \(percent)% of the usual speed" + fix)
    }
  }

  /// Names a message and summarizes its contents, as in `MsgApp #13 from S1 to S2 (‘x’ at index 2)`.
  func name(_ item: InFlightMessage) -> String {
    let message: Message = item.message
    let content: String? =
      switch message.kind {
      case _ where message.isCopy: explainer.text(of: message)
      case .append, .fastProposal: valuesAt(message.entries)
      case .propose: list(message.entries.map { EntryValue($0).phrase })
      case .fastVote where message.reject: message.rejectHint == 0 ? "a request for the value" : "a refusal"
      case .fastVote: "a vote for \(valuesAt(message.entries.map { ($0.index, explainer.value(of: $0).phrase) }))"
      case .appendResponse: message.reject ? "a rejection" : "an acknowledgement of index \(message.index)"
      case .voteResponse, .preVoteResponse: message.reject ? "vote refused" : "vote granted"
      case .snapshot: message.snapshot.map { "up to index \($0.index)" }
      default: nil
      }
    return "\(messageNames.name(of: message.kind, number: item.number)) \(item.link.phrase)" + (content.map { " (\($0))" } ?? "")
  }

  static func messages(_ quorum: Quorum) -> String {
    switch quorum {
    case .acknowledgements(let index): "append or acknowledgement of index \(index)"
    case .fastVotes(let index): "proposal or vote for index \(index)"
    case .votes: "vote request or reply"
    case .confirmations: "heartbeat or reply for this read"
    }
  }

  static func stored(_ quorum: Quorum) -> String {
    switch quorum {
    case .acknowledgements(let index): "index \(index), but its acknowledgement"
    case .fastVotes(let index): "a value at index \(index), but its vote"
    case .votes, .confirmations: "the request, but its reply"
    }
  }
}
