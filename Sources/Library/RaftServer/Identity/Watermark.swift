#if RealNodes
  import Raft

  /// A node's durable term and last log index, compared by term first. The pair never decreases unless the storage loses data, because a
  /// node truncates its log only after moving to a later term.
  struct Watermark: Hashable, Comparable {
    var term: UInt64 = 0
    var index: LogIndex = 0

    static func < (left: Watermark, right: Watermark) -> Bool { (left.term, left.index) < (right.term, right.index) }
  }

  extension Watermark {
    /// The term and index that the sender must have persisted before it sent `message`, or nil if this kind of message implies neither.
    init?(provenBy message: Message) {
      switch message.kind {
      case .appendResponse: self.init(term: message.term.value, index: message.reject ? 0 : message.index)
      case .append, .heartbeat: self.init(term: message.term.value, index: message.commit)
      case .vote, .voteResponse: self.init(term: message.term.value, index: 0)
      default: return nil
      }
    }
  }
#endif
