import Runs
import Simulation
import Testing

extension Mutant {
  /// Fails the test on an unknown name. Otherwise a search would run on the correct core, and find it safe.
  static func all(named names: [String]) -> [Mutant] {
    for name in names { #expect(Mutant.named(name) != nil) }
    return names.compactMap(Mutant.named)
  }
}
