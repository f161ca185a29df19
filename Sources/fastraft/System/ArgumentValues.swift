import ArgumentParser
import RaftSimulation
import TextFormats

extension ExpressibleByArgument where Self: RawRepresentable & CaseIterable, RawValue == String {
  /// Accepts the value of an option in any letter case.
  public init?(argument: String) {
    guard let word: String = Keyword.match(argument, in: Self.allCases.map(\.rawValue)) else { return nil }
    self.init(rawValue: word)
  }
}

extension Mutant {
  /// Throws if an option names an unknown mutant.
  static func requireKnown(_ names: [String], option: String) throws {
    for name in names where named(name) == nil {
      throw ValidationError("\(option) \(name): expected one of \(all.map(\.name).joined(separator: " "))")
    }
  }
}
