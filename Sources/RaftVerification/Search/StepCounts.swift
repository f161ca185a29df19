/// How many steps of a state were tried, and how many of each kind changed something.
struct StepCounts: Sendable {
  /// How many kinds there may be.
  static let kindCountMax = 31

  private var lanes = SIMD32<UInt16>()

  /// How many were tried.
  var tried: Int {
    get { Int(lanes[Self.kindCountMax]) }
    set { lanes[Self.kindCountMax] = UInt16(truncatingIfNeeded: newValue) }
  }

  mutating func noteChange(_ kind: Int) { lanes[kind] &+= 1 }

  /// How many of a kind changed something.
  func changed(_ kind: Int) -> Int { Int(lanes[kind]) }
}
