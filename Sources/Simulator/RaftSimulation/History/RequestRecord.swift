import Raft

/// What has become of a client's write or read.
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
  package enum Mishap: Sendable {
    case rejected(by: NodeID, RejectionReason?)
    case messageLost(to: NodeID)
    case crash
  }

  package let subject: Subject
  /// The value that is written, or the key that is read.
  package let value: EntryValue
  package let node: NodeID
  package let event: Int
  package let time: UInt64
  /// The index at which the value was last proposed or appended, and in the end committed. 0 if it has had none.
  package internal(set) var index: LogIndex = 0
  /// Whether the value was last proposed on the fast track.
  package internal(set) var isFastProposal: Bool = false
  package internal(set) var fallBacks: [FallBack] = []
  package internal(set) var commit: Stage?
  package internal(set) var answer: Stage?
  /// The new leader that had the uncommitted value in its log when it was elected.
  package internal(set) var keptBy: NodeID?
  /// Whether a new leader was elected between the commit and the answer.
  package internal(set) var isAnswerAfterElection: Bool = false
  /// The track of the count by which the client's node committed the value directly, if it did.
  package internal(set) var directTrack: CommitTrack?
  package internal(set) var mishap: Mishap?
  /// What a read returned. Nil if the key has no value.
  package internal(set) var readValue: String?

  package var isRead: Bool { if case .read = subject { true } else { false } }
}
