#if RealNodes
  import Raft

  /// Why the leader has not made a membership change.
  public struct MembershipRefusal: Error, Hashable, Sendable, CustomStringConvertible {
    /// The kind of refusal. Later releases may add more.
    public struct Reason: Hashable, Sendable {
      let code: UInt8

      /// The change could leave the cluster without a reachable majority, cut off a member, or undo a later removal. Or it adds a
      /// node that is already a voter, and does not respond.
      public static let unsafe: Reason = Reason(code: 0)
      /// A new voter has been added as a learner, but does not respond.
      public static let unreachable: Reason = Reason(code: 1)
      /// A new voter has been added as a learner, and is still catching up.
      public static let catchingUp: Reason = Reason(code: 2)
    }

    /// The kind of refusal.
    public let reason: Reason
    /// The refusal in one sentence.
    public let description: String
  }

  extension MembershipRefusal {
    /// Wraps the refusal in a read response, because every transport can carry that kind of message. The receiving server intercepts the
    /// message instead of passing it to Raft.
    func message(answering request: RequestID, to origin: NodeID, from leader: NodeID) -> Message {
      Message(kind: .readIndexResponse, to: origin, from: leader, entries: [Entry(data: request.bytes + [reason.code] + description.utf8)])
    }

    /// Extracts the refusal from a read response. Returns nil for an ordinary read response, which has the leader's term.
    static func unwrap(_ message: Message) -> (request: RequestID, refusal: MembershipRefusal)? {
      guard message.kind == .readIndexResponse, message.term == 0, let data: [UInt8] = message.entries.first?.data else { return nil }
      guard data.count > RequestID.byteCount, let request = RequestID(prefixOf: data) else { return nil }
      let text = String(decoding: data[(RequestID.byteCount + 1)...], as: UTF8.self)
      return (request, MembershipRefusal(reason: Reason(code: data[RequestID.byteCount]), description: text))
    }
  }
#endif
