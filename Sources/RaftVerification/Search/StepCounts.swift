/// Counts the transitions tried from one state and, for each kind of action, how many of them led to a different state.
struct StepCounts: Sendable {
  /// The maximum number of action kinds. The last of the 32 SIMD lanes is reserved for `tried`.
  static let kindCountMax = 31

  private var lanes = SIMD32<UInt16>()

  var tried: Int {
    get { Int(lanes[Self.kindCountMax]) }
    set { lanes[Self.kindCountMax] = UInt16(truncatingIfNeeded: newValue) }
  }

  mutating func recordChange(_ kind: Int) { lanes[kind] &+= 1 }

  /// The number of state-changing transitions of a kind.
  func changed(_ kind: Int) -> Int { Int(lanes[kind]) }
}
