/// Chooses among weighted options. Each option covers a range of numbers below 1000, and the option whose range contains the random number
/// is selected.
struct WeightedChoice {
  var rest: UInt64

  /// Returns whether the next option is selected. `share` is the width of that option's range. Call this once for each option, in order.
  mutating func selects(_ share: UInt64) -> Bool {
    if rest < share { return true }
    rest -= share
    return false
  }
}
