/// The number of crashes and compactions that a schedule has used. If two states are otherwise equal and one has used no more of either, it
/// can reach every state that the other can.
struct BudgetUsed: Hashable, Sendable {
  var crashes: UInt8
  var compactions: UInt8

  /// Whether `other` has used no more crashes and no more compactions than this.
  @inline(__always)
  func isCovered(by other: BudgetUsed) -> Bool { other.crashes <= crashes && other.compactions <= compactions }
}
