/// The keys that people press in a demo, at random.
struct EverydayKeys {
  private var state: UInt64

  private static let steps = ["}", "}", "}", "}", "}", "}", "}", "}", "l", "l", "3l"]
  private static let actions = ["p\n", "p\n", "1p\n", "4p\n", "P", "35P", "K", "X", "X", "5x", "|\n", "C", "C", "3t", "4t"]

  init(seed: UInt64) { state = seed }

  mutating func next() -> String {
    state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
    let all = Self.steps + Self.steps + Self.actions
    return all[Int(state >> 33) % all.count]
  }
}
