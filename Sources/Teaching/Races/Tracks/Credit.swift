/// Divides the gain of the recommended settings between direct commits and the fast track.
package struct Credit: Sendable {
  /// What direct commits alone save on classic Raft. Negative if they cost time.
  private let direct: Int64
  /// What the fast track saves on top of that.
  private let added: Int64
  /// The largest amount that chance can explain.
  private let tolerance: UInt64
  private let format: @Sendable (UInt64) -> String

  /// The waits must be rounded as they are shown, so that the two parts add up.
  init(classic: Int64, directOnly: Int64, recommended: Int64, tolerance: UInt64, format: @escaping @Sendable (UInt64) -> String) {
    direct = classic - directOnly
    added = directOnly - recommended
    self.tolerance = tolerance
    self.format = format
  }

  /// Gives the parts in percent of classic Raft's wait, which must not be zero.
  package init(percentOf classic: Double, directOnly: Double, recommended: Double) {
    func percent(_ wait: Double) -> Int64 { 100 - Int64((100 * (1 - wait / classic)).rounded()) }
    self.init(classic: 100, directOnly: percent(directOnly), recommended: percent(recommended), tolerance: 1) { "\($0)%" }
  }

  package var sentence: String {
    if added != 0 && added.magnitude <= tolerance {
      let amount: String = (added < 0 ? "cost of " : "") + format(added.magnitude)
      return "Direct commits \(directPart); the fast track's \(amount) may be chance."
    }
    return "Direct commits \(directPart), and the fast track \(addedPart)."
  }

  private var directPart: String {
    if direct == 0 { return "save nothing" }
    return "\(direct > 0 ? "save" : "cost") \(format(direct.magnitude))"
  }

  private var addedPart: String {
    if added == 0 { return "adds nothing" }
    if added < 0 { return "costs \(format(added.magnitude))" }
    return direct > 0 ? "\(format(added.magnitude)) more" : "saves \(format(added.magnitude))"
  }
}
