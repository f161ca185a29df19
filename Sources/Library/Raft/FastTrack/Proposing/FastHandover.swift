/// A fast proposal that lost its index and continues as a classic proposal (rule E4).
///
/// No ``FastOutcome`` follows for the proposal. It is not lost, so don't propose it again: follow ``receipt`` instead, as
/// ``ProposalTracker`` does.
public struct FastHandover: Hashable, Sendable {
  /// The fast proposal's content ID, which will never commit. The classic entry gets a new one (rule L2).
  public var content: ContentID
  /// The index that the proposal targeted, at which another value was committed.
  public var lostIndex: LogIndex
  /// The proposal's payload.
  public var payload: [UInt8]
  /// The receipt of the classic proposal: ``ProposalReceipt/appended(index:term:content:)`` on the leader, and otherwise
  /// ``ProposalReceipt/forwarded(leader:number:)``.
  public var receipt: ProposalReceipt
  /// The node's term when it made the classic proposal.
  public var term: Term

  /// Creates a handover.
  public init(content: ContentID, lostIndex: LogIndex, payload: [UInt8], receipt: ProposalReceipt, term: Term) {
    self.content = content
    self.lostIndex = lostIndex
    self.payload = payload
    self.receipt = receipt
    self.term = term
  }
}

extension FastHandover: CustomStringConvertible {
  /// The proposal and the index that it lost, such as `2.1.7 lost 5 and went classic`.
  public var description: String { "\(content) lost \(lostIndex) and went classic" }
}
