import Simulation
import TextFormats

/// Warns when an expectation appears to misspell or abbreviate a value that is proposed in the same file. Examples are `[x]` or `X` instead
/// of `x`, and a truncated value such as `hello…`.
///
/// Values are compared exactly, so `expect not committed 2 [x]` holds even if x is committed. The mistake cannot be corrected
/// automatically, because `[x]` is also a valid value.
struct ExpectedValues {
  /// The strings of one kind that appear in the file's commands. The kinds are entry values, keys and stored values.
  private struct Known {
    var exact: Set<String> = []
    var byLetters: [String: String] = [:]

    mutating func add(_ value: String) {
      exact.insert(value)
      addLookalike(value, of: value)
    }

    mutating func addLookalike(_ text: String, of value: String) {
      let letters: String = ExpectedValues.letters(of: text)
      if !letters.isEmpty && byLetters[letters] == nil { byLetters[letters] = value }
    }

    /// Returns a hint if `typed` looks like a mistake, or nil if it is a known value or nothing about it is suspicious.
    func doubt(about typed: String) -> String? {
      if exact.contains(typed) { return nil }
      // A value pasted from the screen may be followed by a term number and by `ok` (the ASCII replacement for a check mark), so also look
      // up the text without those suffixes.
      let letters: String = ExpectedValues.letters(of: typed)
      let forms: [String] =
        [letters]
        + ["", "t"].map { (termPrefix: String) -> String in
          var scanner = ScalarScanner(letters)
          scanner.takeLast("ok")
          scanner.takeLastNumber(after: termPrefix)
          return scanner.rest
        }
      if let meant: String = forms.lazy.compactMap({ byLetters[$0] }).first { return "did you mean \(SourceText.excerpt(meant))?" }
      if typed == "." { return byLetters["noop"].map { "did you mean \"\($0)\"?" } }
      if typed.unicodeScalars.contains("…") || typed.hasSuffix("~") || typed.hasSuffix("...") { return "write shortened values in full" }
      return ["[", "(", "{"].contains(typed.unicodeScalars.first) ? "its brackets are part of the value" : nil
    }
  }

  private var entries = Known()
  private var keys = Known()
  private var storedValues = Known()
  private var expectations: [(line: Int, expectation: Expectation)] = []

  init() { entries.add("no-op") }

  /// Records the keys and values that a command uses.
  ///
  /// - Parameter checksClaim: Whether to check the values in the command's expectation, if it has one.
  mutating func add(_ command: Command, line: Int, checksClaim: Bool) {
    switch command.request {
    case .expect(let expectation), .play(_, until: let expectation?):
      if checksClaim && command.valueByteCount > 0 { add(expectation, line: line) }
    case .put(let key, let value):
      keys.add(key)
      storedValues.add(value)
      entries.add("\(key)=\(value)")
      entries.addLookalike(value, of: "\(key)=\(value)")
    case .read(let key): keys.add(key)
    case .propose(let values): for value in values { entries.add(value) }
    default: break
    }
  }

  mutating func add(_ log: GivenState.Log) {
    for value in log.entries.map({ $0.value }) + log.slots.compactMap({ $0 }) {
      entries.add(value.tag)
      guard case .put(let pair) = value else { continue }
      keys.add(pair.key)
      storedValues.add(pair.value)
    }
  }

  mutating func add(_ expectation: Expectation, line: Int) { expectations.append((line, expectation)) }

  /// The warnings about suspicious values. Valid only once the whole file has been processed, because an expectation may refer to a value
  /// that is proposed later in the file.
  var warnings: [FileWarning] {
    expectations.compactMap { (line: Int, expectation: Expectation) -> FileWarning? in
      for (typed, known) in values(in: expectation) {
        guard let doubt: String = known.doubt(about: typed) else { continue }
        return FileWarning(line: line, message: "no command in this file has the value \(SourceText.excerpt(typed)); \(doubt)")
      }
      return nil
    }
  }

  private func values(in expectation: Expectation) -> [(String, Known)] {
    func entry(_ tag: String) -> [(String, Known)] {
      PrintedForms.value(tag, is: EntryValue.noop.tag) || Self.isMembershipChange(tag) ? [] : [(tag, entries)]
    }
    return switch expectation {
    case .not(let inner): values(in: inner)
    case .committed(let commit): entry(commit.tag)
    case .happened(let happening): happening.tag.map(entry) ?? []
    case .slot(_, _, let tag?): entry(tag)
    case .value(_, let key, let value), .read(_, let key, let value): [(key, keys)] + (value.map { [($0, storedValues)] } ?? [])
    case .unanswered(_, let key): [(key, keys)]
    default: []
    }
  }

  /// Returns whether `tag` is a membership change in its long or short form, such as `+S6,-S2` or `+6-2`.
  private static func isMembershipChange(_ tag: String) -> Bool {
    var scanner = ScalarScanner(tag)
    repeat {
      guard scanner.take(oneOf: "-+lu") != nil else { return false }
      _ = scanner.take("S")
      guard scanner.takeDigits()?.utf8.count == 1 else { return false }
      _ = scanner.take(",")
    } while !scanner.isAtEnd
    return true
  }

  /// Returns only the letters and digits among the first 200 scalars of `text`, in lowercase.
  private static func letters(of text: String) -> String {
    let scalars: [Unicode.Scalar] = text.unicodeScalars.prefix(200).filter { $0.properties.isAlphabetic || ("0"..."9").contains($0) }
    return String(String.UnicodeScalarView(scalars)).lowercased()
  }
}
