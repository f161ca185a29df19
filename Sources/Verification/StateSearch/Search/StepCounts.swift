/// Counts the transitions tried from one state and, for each kind of action, how many of them led to a different state.
@usableFromInline
struct StepCounts: Sendable {
  /// The maximum number of action kinds. The last of the 32 SIMD lanes is reserved for `tried`.
  @inlinable
  static var kindCountMax: Int { 31 }

  @usableFromInline var lanes = SIMD32<UInt16>()

  @inlinable
  init() {}

  @inlinable
  var tried: Int {
    get { Int(lanes[Self.kindCountMax]) }
    set { lanes[Self.kindCountMax] = UInt16(truncatingIfNeeded: newValue) }
  }

  @inlinable
  mutating func recordChange(_ kind: Int) { lanes[kind] &+= 1 }

  /// The number of state-changing transitions of a kind.
  @inlinable
  func changed(_ kind: Int) -> Int { Int(lanes[kind]) }
}
