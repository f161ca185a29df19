import Foundation

/// The seeds for randomized tests. `FASTRAFT_SEEDS=1000` overrides the number of seeds, and `FASTRAFT_FIRST_SEED=5000` sets the first one.
package enum Seeds {
  /// Returns `usual` in a full run, and otherwise `sample` if there is one. See ``Sample``.
  package static func count(usual: Int, sample: Int? = nil) -> UInt64 {
    number("FASTRAFT_SEEDS") ?? UInt64(Sample.size(sample ?? usual, full: usual))
  }

  package static func range(usual: Int, sample: Int? = nil) -> Range<UInt64> {
    let first = number("FASTRAFT_FIRST_SEED") ?? 1
    return first..<first + count(usual: usual, sample: sample)
  }

  /// For a test whose first few seeds miss some of the cases that it must reach. `sample` lists seeds that reach them all.
  package static func chosen(usual: Int, sample: [UInt64]) -> [UInt64] {
    let isOverridden = number("FASTRAFT_SEEDS") != nil || number("FASTRAFT_FIRST_SEED") != nil
    return Sample.isFull || isOverridden ? Array(range(usual: usual)) : sample
  }

  /// The requested number of cases, for a test that counts something other than seeds. `formerName` is its own, older variable.
  package static func requestedCount(formerName: String) -> Int? {
    (number(formerName) ?? number("FASTRAFT_SEEDS")).map { Int($0) }
  }

  package static func requestedFirst(formerName: String) -> UInt64? { number(formerName) ?? number("FASTRAFT_FIRST_SEED") }

  private static func number(_ name: String) -> UInt64? { ProcessInfo.processInfo.environment[name].flatMap(UInt64.init) }
}
