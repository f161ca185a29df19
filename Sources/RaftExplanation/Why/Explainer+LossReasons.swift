import Raft
import RaftSimulation

/// Why messages are lost, and how the protocol recovers.
extension Explainer {
  func lost(_ item: InFlightMessage, _ status: MessageStatus) -> String {
    let (sender, receiver) = (nodeName(item.sender), nodeName(item.message.to))
    let why =
      switch status {
      case .receiverDown: "\(receiver) is down, so the message is lost."
      case .cutOff: "The link does not let this message through."
      default: "A network may lose any message."
      }
    let isReported = happened.contains { if case .snapshotReported(item.sender, item.message.to, _) = $0 { true } else { false } }
    let report = isReported ? "Snapshots are large, so the transport reports the failure to \(sender)." : "\(sender) is not notified."
    return "\(why) \(report) \(remedy(for: item.message, sender, receiver))"
  }

  private func remedy(for message: Message, _ sender: String, _ receiver: String) -> String {
    switch message.kind {
    case .timeoutNow:
      "It is not resent. If \(receiver) does not take over within an election timeout, \(sender) abandons the transfer and "
        + "remains the leader."
    case .transferLeader, .propose: "It is not resent, so the client has to retry."
    case .vote, .voteResponse, .preVote, .preVoteResponse:
      "It is not resent. If too few votes arrive, the next election timeout starts another election."
    case .append, .snapshot: "A later reply will show what \(receiver) lacks, and the leader will resend it."
    case .appendResponse: "A later reply from \(sender) carries the same information."
    case .heartbeat, .heartbeatResponse: "The next heartbeat makes up for it."
    case .readIndex, .readIndexResponse: "The node where the client is waiting will retry."
    case .fastProposal: "The proposer resends it until it knows what is committed at that index."
    case .fastVote: "Later votes repeat it, and a leader that has waited too long chooses without a quorum."
    default: "Anything important is resent or superseded by a later message."
    }
  }
}
