import ArgumentParser
import RaftSimulation

extension Mutant {
  /// Refuses a name behind an option that no mutant has.
  static func requireKnown(_ names: [String], behind option: String) throws {
    for name in names where named(name) == nil {
      throw ValidationError("\(option) \(name): expected one of \(all.map(\.name).joined(separator: " "))")
    }
  }
}
