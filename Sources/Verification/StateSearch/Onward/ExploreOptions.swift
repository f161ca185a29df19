import Runs
import TextFormats

/// The arguments of `:explore`.
package struct ExploreOptions: Hashable, Sendable {
  package var bounds = OnwardBounds()
  /// The maximum number of states to visit.
  package var statesMax = 20_000

  /// The names and descriptions of the settings.
  package static let settings: [(name: String, help: String)] =
    OnwardBounds.Setting.allCases.map { ($0.rawValue, $0.help) } + [("states", "the maximum number of states to visit")]

  /// The allowed range for the state limit. More states would not fit in memory on most machines.
  package static let statesRange = 1...2_000_000

  package init() {}

  /// Parses arguments such as `steps=6 crashes=0`.
  ///
  /// - Throws: ``ArgumentError`` for the first invalid argument.
  package init(words: String) throws(ArgumentError) {
    for word in words.split(separator: " ") {
      let parts = word.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
      guard parts.count == 2, let number = Int64.parse(grouped: String(parts[1])).map({ Int(clamping: $0) }) else {
        throw Self.validationError(to: word)
      }
      let setting: OnwardBounds.Setting? = OnwardBounds.Setting(rawValue: parts[0])
      guard setting != nil || parts[0] == "states" else { throw Self.validationError(to: word) }
      let range: ClosedRange<Int> = setting?.range ?? Self.statesRange
      // Quote the word, because in the browser a large number has been clamped.
      guard range.contains(number) else {
        throw ArgumentError(text: "\(word): expected a number from \(range.lowerBound) to \(range.upperBound)")
      }
      if let setting { bounds[setting] = number } else { statesMax = number }
    }
  }

  private static func validationError(to word: Substring) -> ArgumentError {
    ArgumentError(text: "\"\(word)\": expected \(settings.map { "\($0.name)=N" }.joined(separator: " "))")
  }

  /// An error in the arguments.
  package struct ArgumentError: Error, Hashable, Sendable {
    /// The invalid argument and what was expected.
    package var text: String
  }
}
