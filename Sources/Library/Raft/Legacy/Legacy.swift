/// What a node does differently so that stored data and etcd/raft's transcripts replay. It is empty in a new node.
///
/// The rest of the core asks only the properties below. Each names a former behaviour, so each is false in a new node.
package struct Legacy: Hashable, Sendable {
  /// The release whose rules the node runs.
  package var release: Release = .current
  package var etcd = EtcdFaults()
  /// Whether the node treats granted pre-votes as release 0.6 did, as some nodes in stored runs of 0.12 and earlier do.
  package var imitatesPreVotesOfRelease6: Bool = false

  package init(release: Release = .current) { self.release = release }

  /// What makes `Config.published` match etcd/raft's own tests byte for byte. No user can choose it. The article `MigratingFromEtcdRaft`
  /// has a row for each switch.
  package static let release8WithEtcdFaults: Legacy = {
    var legacy = Legacy(release: .release8)
    legacy.etcd = .all
    return legacy
  }()
}

/// Up to release 0.5.
extension Legacy {
  /// A leader that is the only voter waits for a learner's response before it answers a read.
  var waitsForLearnerToConfirmReads: Bool { release <= .release5 }
}

/// Up to release 0.7.
extension Legacy {
  /// A granted pre-vote never hides its commit position, and a hidden one goes unread (rule E9.3).
  var overlooksHiddenCommit: Bool { release <= .release7 || imitatesPreVotesOfRelease6 }
}

/// Up to release 0.8.
extension Legacy {
  /// An entry is applied although the node's term is not durable yet (rule R19).
  var appliesBeforeTermIsDurable: Bool { release <= .release8 }
}

/// Up to release 0.9.
extension Legacy {
  /// `Config.disableProposalForwarding` does not stop fast proposals.
  var proposesFastWithoutForwarding: Bool { release <= .release9 }
}

/// Up to release 0.10.
extension Legacy {
  /// A node cannot restart after a write whose parts were stored one by one (rule D1).
  @inline(__always)
  var needsAtomicWrites: Bool { release <= .release10 }

  /// With synchronous writes, a `Ready` may deliver entries that it also writes (rule D2).
  @inline(__always)
  var deliversWhileWriting: Bool { release <= .release10 }

  /// A membership change counts as applied at `advance()`, even if the node has not been given it (rule D3).
  @inline(__always)
  var appliesChangesOnAdvance: Bool { release <= .release10 }

  /// A forwarded proposal has no number, and the leader does not say where it has appended one (rule D4).
  @inline(__always)
  var forwardsWithoutNumbers: Bool { release <= .release10 }

  /// A leader's messages that promise a write are in the same `Ready` as that write (rule D5).
  @inline(__always)
  var sendsPromisesWhileWriting: Bool { release <= .release10 }

  /// Acknowledgements are merged only when the `Ready` is taken. Stored runs have digests of the messages that are queued until then.
  @inline(__always)
  var mergesOnlyInReady: Bool { release <= .release10 }
}

/// Up to release 0.11.
extension Legacy {
  /// A proposer stores each of its fast proposals, and its own acknowledgement is never its vote (rule E6.5).
  @inline(__always)
  var writesOwnProposalsTwice: Bool { release <= .release11 }

  /// A slot is written although the same write removes it again.
  @inline(__always)
  var writesCoveredSlots: Bool { release <= .release11 }

  /// A leader offers moves only while every member supports them, so a silent member ends the offer (rule E10.2).
  @inline(__always)
  var offersMovesOnlyToAll: Bool { release <= .release11 }
}

/// Up to release 0.12.
extension Legacy {
  /// A granted pre-vote hides the commit position of an earlier term's entry from nodes of release 0.6.
  package var hidesGrantedCommit: Bool { release <= .release12 && !overlooksHiddenCommit }

  /// A request from an older term gets no answer, unless it is a pre-vote, or pre-vote or check-quorum is on.
  var ignoresOlderTerms: Bool { release <= .release12 }

  /// A new leader counts none of its log toward the limit on uncommitted bytes.
  var restartsUncommittedSize: Bool { release <= .release12 }

  /// Only collisions make a proposer avoid the fast track (rule E12).
  @inline(__always)
  var neverStepsAside: Bool { release <= .release12 }

  /// A forwarded proposal is never sent again (rule E13).
  @inline(__always)
  var forwardsOnce: Bool { release <= .release12 }
}

/// Up to release 0.13.
extension Legacy {
  /// A proposer resends every waiting value on a fixed timer (rule L1).
  @inline(__always)
  var resendsWholeBacklog: Bool { release <= .release13 }

  /// A proposer tries the fast track with two or three voters too, and any commit that is not by its own count of votes makes it step
  /// aside (rule E12).
  @inline(__always)
  var stepsAsideWithoutProof: Bool { release <= .release13 }

  /// A leader that steps down keeps the reads that it has postponed, and answers them if it is elected again.
  var keepsPostponedReads: Bool { release <= .release13 }
}
