/// The unsafe behaviour of etcd/raft that its transcripts show. Up to release 0.10 each had a setting, so a recording may have any of them.
package struct EtcdFaults: Hashable, Sendable {
  /// A candidate with asynchronous writes sends its vote requests before its state is durable, against rule R18.
  package var sendsVoteRequestsBeforeDurable: Bool = false
  /// A node accepts snapshots and acknowledgements without a term. A candidate that does so forgets its vote.
  package var takesTermlessMessages: Bool = false
  /// The leader keeps sending a snapshot that a new member keeps rejecting, instead of asking the application for a newer one.
  package var sendsOutgrownSnapshots: Bool = false
  /// The leader of a single voter answers every read at once. Such a read can be stale after a crash or a removal.
  package var answersReadsOfLoneVoterAtOnce: Bool = false

  package static let all = EtcdFaults(
    sendsVoteRequestsBeforeDurable: true, takesTermlessMessages: true, sendsOutgrownSnapshots: true, answersReadsOfLoneVoterAtOnce: true)
}
