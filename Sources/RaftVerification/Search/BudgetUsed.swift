/// The fault budget that a schedule has used. If two states are otherwise equal, the one that has used no more of it can reach everything
/// that the other can.
struct BudgetUsed: Hashable, Sendable {
  var crashes: UInt8
  var compactions: UInt8

  /// Whether `other` has used no more crashes and no more compactions than this.
  @inline(__always)
  func isCovered(by other: BudgetUsed) -> Bool { other.crashes <= crashes && other.compactions <= compactions }
}
