/// Formats a number with `digits` decimal places, right-aligned to `width`.
func format(_ value: Double, _ width: Int, digits: Int = 1) -> String {
  let scale = (0..<digits).reduce(1) { scale, _ in scale * 10 }
  let scaled = Int((value * Double(scale)).rounded())
  let fraction = String(scaled % scale)
  let text = digits == 0 ? "\(scaled)" : "\(scaled / scale).\(String(repeating: "0", count: digits - fraction.count))\(fraction)"
  return String(repeating: " ", count: max(width - text.count, 0)) + text
}

extension String {
  /// Pads the string to `width`, adding at least one space.
  func padding(_ width: Int) -> String { self + String(repeating: " ", count: max(width - count, 1)) }
}

/// Prints and returns whether a measurement is within its limit.
func verdict(_ what: String, _ value: Double, _ limit: Double, _ unit: String) -> Bool {
  let holds = value <= limit
  print("\(holds ? "holds " : "FAILS ") \(what): \(format(value, 0)) \(unit), limit \(format(limit, 0, digits: 0)) \(unit)")
  return holds
}
