/// The number of crashes and compactions that a schedule has used. If states A and B differ only in these counts, and A has used no more
/// of either than B, then every state reachable from B is also reachable from A.
struct BudgetUsed: Hashable, Sendable {
  var crashes: UInt8
  var compactions: UInt8

  /// Whether `other` has used at most as many crashes and at most as many compactions as `self`.
  @inline(__always)
  func isCovered(by other: BudgetUsed) -> Bool { other.crashes <= crashes && other.compactions <= compactions }
}
