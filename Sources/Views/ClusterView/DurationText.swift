/// Formats a time with two or three digits, rounded down: `0.75 ms`, `47 ms` or `1.1 s`.
package func durationText(_ microseconds: UInt64) -> String {
  let millisecond: UInt64 = 1000
  let second: UInt64 = 1_000_000
  if microseconds >= 100 * second { return "\(microseconds / second) s" }
  if microseconds >= second { return "\(microseconds / second).\(microseconds / (second / 10) % 10) s" }
  if microseconds >= 10 * millisecond || microseconds % millisecond == 0 { return "\(microseconds / millisecond) ms" }
  return "\(microseconds / millisecond).\(microseconds / 100 % 10)\(microseconds / 10 % 10) ms"
}
