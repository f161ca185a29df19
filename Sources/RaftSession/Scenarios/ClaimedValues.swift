import RaftSimulation
import TextFormats

/// Warns when an expectation appears to misspell or abbreviate a value that is proposed in the same file. Examples are `[x]` or `X` instead
/// of `x`, and a truncated value such as `hello…`.
///
/// Values are compared exactly, so `expect not committed 2 [x]` holds even if x is committed. The mistake cannot be corrected
/// automatically, because `[x]` is also a valid value.
struct ClaimedValues {
  /// The strings of one kind that appear in the file's commands. The kinds are entry values, keys and stored values.
  private struct Known {
    var exact: Set<String> = []
    var byLetters: [String: String] = [:]

    mutating func add(_ value: String) {
      exact.insert(value)
      addLookalike(value, of: value)
    }

    mutating func addLookalike(_ text: String, of value: String) {
      let letters: String = ClaimedValues.letters(of: text)
      if !letters.isEmpty && byLetters[letters] == nil { byLetters[letters] = value }
    }

    /// Returns a hint if `typed` looks like a mistake, or nil if it is a known value or nothing about it is suspicious.
    func doubt(about typed: String) -> String? {
      if exact.contains(typed) { return nil }
      // A value pasted from the screen may be followed by a term number and by `ok` (the ASCII replacement for a check mark), so also look
      // up the text without those suffixes.
      let letters: String = ClaimedValues.letters(of: typed)
      let forms: [String] = [letters, letters.replacing(/\d+(ok)?$/, with: ""), letters.replacing(/(t\d+)?(ok)?$/, with: "")]
      if let meant: String = forms.lazy.compactMap({ byLetters[$0] }).first { return "did you mean \(SourceText.excerpt(meant))?" }
      if typed == "." { return byLetters["noop"].map { "did you mean \"\($0)\"?" } }
      if typed.unicodeScalars.contains("…") || typed.hasSuffix("~") || typed.hasSuffix("...") { return "write shortened values in full" }
      return ["[", "(", "{"].contains(typed.unicodeScalars.first) ? "its brackets are part of the value" : nil
    }
  }

  private var entries: Known = Known()
  private var keys: Known = Known()
  private var storedValues: Known = Known()
  private var claims: [(line: Int, claim: Expectation)] = []

  init() { entries.add("no-op") }

  /// Records the keys and values that a command uses.
  ///
  /// - Parameter checksClaim: Whether to check the values in the command's expectation, if it has one.
  mutating func add(_ command: Command, line: Int, checksClaim: Bool) {
    if let claim: Expectation = command.claim ?? Command.play.arguments(of: command)?.1 {
      if checksClaim && command.valueByteCount > 0 { add(claim, line: line) }
    } else if command.verb.name == Command.put.name, let (_, key, value) = command.arguments as? (NodeSelector, String, String) {
      keys.add(key)
      storedValues.add(value)
      entries.add("\(key)=\(value)")
      entries.addLookalike(value, of: "\(key)=\(value)")
    } else if let (_, text) = command.arguments as? (NodeSelector, String) {
      if command.verb.name == Command.propose.name { entries.add(text) } else { keys.add(text) }
    } else if let contenders = command.arguments as? [Contender] {
      for contender in contenders { entries.add(contender.value) }
    }
  }

  mutating func add(_ claim: Expectation, line: Int) { claims.append((line, claim)) }

  /// The warnings about suspicious values. Valid only once the whole file has been processed, because an expectation may refer to a value
  /// that is proposed later in the file.
  var warnings: [FileWarning] {
    claims.compactMap { (line: Int, claim: Expectation) -> FileWarning? in
      for (typed, known) in values(in: claim) {
        guard let doubt: String = known.doubt(about: typed) else { continue }
        return FileWarning(line: line, message: "no command in this file has the value \(SourceText.excerpt(typed)); \(doubt)")
      }
      return nil
    }
  }

  private func values(in claim: Expectation) -> [(String, Known)] {
    func entry(_ tag: String) -> [(String, Known)] {
      PrintedForms.value(tag, is: EntryValue.noop.tag) || tag.wholeMatch(of: /([-+lu]S?\d,?)+/) != nil ? [] : [(tag, entries)]
    }
    return switch claim {
    case .not(let inner): values(in: inner)
    case .committed(let commit): entry(commit.tag)
    case .slot(_, _, let tag?): entry(tag)
    case .value(_, let key, let value), .read(_, let key, let value): [(key, keys)] + (value.map { [($0, storedValues)] } ?? [])
    case .unanswered(_, let key): [(key, keys)]
    default: []
    }
  }

  /// Returns only the letters and digits among the first 200 scalars of `text`, in lowercase.
  private static func letters(of text: String) -> String {
    let scalars: [Unicode.Scalar] = text.unicodeScalars.prefix(200).filter { $0.properties.isAlphabetic || ("0"..."9").contains($0) }
    return String(String.UnicodeScalarView(scalars)).lowercased()
  }
}
