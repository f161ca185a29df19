import Foundation

/// How much random testing is done: `FASTRAFT_SEEDS=1000` takes so many seeds instead of the usual number, `FASTRAFT_FIRST_SEED=5000` begins elsewhere.
package enum Seeds {
  package static func count(usual: Int) -> UInt64 {
    number("FASTRAFT_SEEDS") ?? UInt64(usual)
  }

  /// The seeds themselves.
  package static func range(usual: Int) -> Range<UInt64> {
    let first = number("FASTRAFT_FIRST_SEED") ?? 1
    return first..<first + count(usual: usual)
  }

  private static func number(_ name: String) -> UInt64? { ProcessInfo.processInfo.environment[name].flatMap(UInt64.init) }
}
