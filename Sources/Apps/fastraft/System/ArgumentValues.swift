import ArgumentParser
import Runs
import Simulation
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
      let hint: String = Keyword.hint(
        for: name, in: all.flatMap { [$0.name, $0.fault] }, otherwise: "expected a rule from fastraft mutants --list")
      throw ValidationError("\(option) \(name): \(hint)")
    }
  }
}

extension Keyword {
  /// Returns the element of `choices` that matches an option's value, ignoring case, or throws a validation error.
  static func choice(_ value: String, in choices: [String], option: String) throws -> String {
    if let choice: String = match(value, in: choices) { return choice }
    throw ValidationError(
      "\(option) \(value): \(hint(for: value, in: choices, otherwise: "expected one of \(choices.joined(separator: " "))"))")
  }
}
