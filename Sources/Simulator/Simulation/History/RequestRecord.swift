import Raft

/// What has become of a client's write or read. The results, the news, the race and every count of delays on the screen read this record.
package struct RequestRecord: Sendable {
  package enum Subject: Hashable, Sendable {
    case write(RequestID)
    case read(number: Int)
  }

  /// A write's first commit, or the moment at which the client's node could answer.
  package struct Stage: Sendable {
    package var path: DelayPath
    package let event: Int
    package let time: UInt64
  }

  /// Something that may have ended the request. Another copy of a write can still commit.
  package struct Mishap: Sendable {
    package enum Cause: Sendable {
      case rejected(RejectionReason?)
      /// A message with the value did not reach the node.
      case messageLost
      /// It was sent while the node was down, and the cluster drops such messages.
      case receiverDown
      case crash
      /// The proposer gave up waiting (rule E4).
      case expired
      /// The node had compacted this index, so the proposer could not learn the outcome.
      case compacted(LogIndex)
      /// The node held the handover until it expired (rule E7.2).
      case heldTooLong
    }

    package let cause: Cause
    package let node: NodeID
    package let event: Int
  }

  /// Why no copy that could commit is left.
  package enum Loss: Sendable {
    case mishap(Mishap)
    /// Another value was committed at this index.
    case indexTaken(LogIndex)
    /// A majority has stored a later leader's log, so no log with the value can win an election.
    case superseded
    /// Its self-approved entries are stale, and too few for a recovery (rule E5).
    case stale
    case diskFault(NodeID)
  }

  package let subject: Subject
  /// The value that is written, or the key that is read.
  package let value: EntryValue
  package let node: NodeID
  /// How many times the node had started when it got the request.
  let startCount: Int
  package let event: Int
  package let time: UInt64
  /// The index at which the value was last proposed or appended, and in the end committed. 0 if it has had none.
  package internal(set) var index: LogIndex = 0
  /// The index at which the value was committed again, or 0.
  package internal(set) var secondIndex: LogIndex = 0
  /// The earlier index that the value had to wait for although it had its votes, or 0.
  package internal(set) var awaitedIndex: LogIndex = 0
  /// Whether the value was last proposed on the fast track.
  package internal(set) var isFastProposal: Bool = false
  package internal(set) var fallBacks: [FallBack] = []
  package internal(set) var commit: Stage?
  package internal(set) var answer: Stage?
  package internal(set) var loss: Loss?
  /// The new leader that had the uncommitted value in its log when it was elected.
  package internal(set) var keptBy: NodeID?
  /// Whether a leader was elected before the answer.
  package internal(set) var hasMetElection: Bool = false
  /// The track of the count by which the client's node committed the value directly, if it did.
  package internal(set) var directTrack: CommitTrack?
  package internal(set) var mishap: Mishap?
  /// Whether the client's node was without a quorum until a repair.
  package internal(set) var hasRegainedQuorum: Bool = false
  /// What a read returned. Nil if the key has no value.
  package internal(set) var readValue: String?

  package var isRead: Bool { if case .read = subject { true } else { false } }

  /// The leader's move of the value, if it is committed as a moved entry (rule E10).
  package func move(in commits: CommitHistory) -> FallBack? {
    guard commit != nil, let move = fallBacks.last(where: { $0.isMove }) else { return nil }
    return commits[index]?.entry.content.isMoved == true ? move : nil
  }

  /// The last time that another value won the index that this one was proposed for.
  package var lostIndex: FallBack? { fallBacks.last { $0.lostIndex != nil } }
}
