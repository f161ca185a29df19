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

extension FastHandover: StateArchivable {
  static let blank: FastHandover = FastHandover(content: .none, lostIndex: 0, payload: [], receipt: .forwarded(leader: noNode), term: 0)

  package mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(&content)
    archive.serialize(counter: &lostIndex)
    archive.serialize(&payload)
    archive.serialize(&term)
    var (leader, index, appended): (NodeID, LogIndex, ContentID) = (noNode, 0, .none)
    if case .forwarded(let node, _) = receipt { leader = node }
    if case .appended(let place, _, let id) = receipt { (index, appended) = (place, id) }
    archive.serialize(&leader)
    archive.serialize(counter: &index)
    archive.serialize(&appended)
    guard archive.isReading else { return }
    receipt = index == 0 ? .forwarded(leader: leader) : .appended(index: index, term: term, content: appended)
  }

  /// Archives what ``serialize(with:)`` leaves out, because recordings without rule D4 don't have it.
  mutating func serializeProposalNumber(through archive: inout some StateArchive) {
    guard case .forwarded(let leader, var number) = receipt else { return }
    archive.serialize(&number, blank: 0) { $0.serialize(&$1) }
    receipt = .forwarded(leader: leader, number: number)
  }
}
