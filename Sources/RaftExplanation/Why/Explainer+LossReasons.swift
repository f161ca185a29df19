import Raft
import RaftSimulation

/// Why messages are lost, and what makes up for them.
extension Explainer {
  func lost(_ item: InFlightMessage, _ status: MessageStatus) -> String {
    let (sender, receiver) = (nodeName(item.sender), nodeName(item.message.to))
    let why =
      switch status {
      case .receiverDown: "\(receiver) is down, and a message that reaches nobody is lost."
      case .cutOff: "No message passes this link now."
      default: "Networks may lose any message."
      }
    let isReported = happened.contains { if case .snapshotReported(item.sender, item.message.to, _) = $0 { true } else { false } }
    let report = isReported ? "A snapshot is large, so its transport tells \(sender) how the transfer has ended." : "\(sender) is not told."
    return "\(why) \(report) \(remedy(for: item.message, sender, receiver))"
  }

  /// What comes in the place of a message that is lost, by its kind.
  private func remedy(for message: Message, _ sender: String, _ receiver: String) -> String {
    switch message.kind {
    case .timeoutNow:
      "It is not sent again: where \(receiver) is not elected within an election timeout, \(sender) gives up handing over, and remains the leader."
    case .transferLeader, .propose: "It is not sent again: who wanted it has to ask once more."
    case .vote, .voteResponse, .preVote, .preVoteResponse:
      "It is not sent again: where too few votes come, the next election timeout begins another election."
    case .append, .snapshot: "What \(receiver) lacks shows with a later answer, and is sent again."
    case .appendResponse: "A later answer of \(sender) says the same."
    case .heartbeat, .heartbeatResponse: "The next heartbeat makes up for it."
    case .readIndex, .readIndexResponse: "The node where the client waits asks again."
    case .fastProposal: "It is sent again until it is known what is committed at its index."
    case .fastVote: "Later votes repeat it, and a leader that waits too long for votes decides alone."
    default: "What matters is sent again, or is made good by a later message."
    }
  }
}
