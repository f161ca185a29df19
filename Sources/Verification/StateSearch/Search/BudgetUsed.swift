/// The number of crashes and compactions that a schedule has used. If states A and B differ only in these counts, and A has used no more
/// of either than B, then every state reachable from B is also reachable from A.
@usableFromInline
package struct BudgetUsed: Hashable, Sendable {
  @usableFromInline package var crashes: UInt8
  @usableFromInline package var compactions: UInt8

  @inlinable
  package init(crashes: UInt8, compactions: UInt8) {
    self.crashes = crashes
    self.compactions = compactions
  }

  /// Whether `other` has used at most as many crashes and at most as many compactions as `self`.
  @inlinable @inline(__always)
  package func isCovered(by other: BudgetUsed) -> Bool { other.crashes <= crashes && other.compactions <= compactions }
}
