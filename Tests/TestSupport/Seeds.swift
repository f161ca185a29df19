import Foundation

/// The seeds for randomized tests. `FASTRAFT_SEEDS=1000` overrides the number of seeds, and `FASTRAFT_FIRST_SEED=5000` sets the first one.
package enum Seeds {
  package static func count(usual: Int) -> UInt64 {
    number("FASTRAFT_SEEDS") ?? UInt64(usual)
  }

  package static func range(usual: Int) -> Range<UInt64> {
    let first = number("FASTRAFT_FIRST_SEED") ?? 1
    return first..<first + count(usual: usual)
  }

  private static func number(_ name: String) -> UInt64? { ProcessInfo.processInfo.environment[name].flatMap(UInt64.init) }
}
