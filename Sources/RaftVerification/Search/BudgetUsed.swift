/// The number of crashes and compactions that a schedule has used. If two states differ only in these counts, and neither count is higher
/// in the first, then every state reachable from the second is also reachable from the first.
struct BudgetUsed: Hashable, Sendable {
  var crashes: UInt8
  var compactions: UInt8

  /// Whether `other` has used at most as many crashes and at most as many compactions as `self`.
  @inline(__always)
  func isCovered(by other: BudgetUsed) -> Bool { other.crashes <= crashes && other.compactions <= compactions }
}
