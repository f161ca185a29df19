import Raft
import RaftSimulation
import TextFormats

/// A run as a text of at most 4 KB: the journal of its current branch, the cursor, and a fingerprint of the state there. Pasted elsewhere it
/// gives the same run at the same place.
///
/// ```
/// fastraft1.AQEuY2x1c3Rlci…
/// ─────┬─── ─┬──
///   format   journal, cursor, fingerprint, check sum; in the letters of base64 for addresses (RFC 4648, section 5)
/// ```
///
/// What a person or a clock did is written out; a run of deliveries that merely took the oldest message, or whatever was due next, is a count.
/// So a session of many thousand events fits, as long as most of them were steps.
public struct ShareToken: Hashable, Sendable {
  /// The most characters that a token has.
  public static let characterCountMax = 4096
  /// The version of the format.
  static let formatVersion: UInt64 = 1
  /// Raised whenever the same inputs come to give another state, or the same state another fingerprint.
  package static let behaviourVersion: UInt64 = 3
  private static let prefix = "fastraft1."
  private static let autocorrectedHyphens: [Unicode.Scalar: String] = ["–": "--", "—": "--", "‐": "-", "‑": "-"]
  /// The most events of a run that is made from a token.
  static let eventCountMax: Int = InputLimits.events

  /// The token.
  public let text: String

  /// Makes the token of a run: its current branch up to the end, and its cursor.
  ///
  /// - Throws: ``ShareTokenError/tooLarge(characterCount:)``.
  ///
  /// Complexity: replays the branch.
  public init(_ run: Run) throws(ShareTokenError) {
    try self.init(run, digest: run.stateDigest())
  }

  /// Makes the token of a run with a given fingerprint; tests give a wrong one.
  package init(_ run: Run, digest: UInt64) throws(ShareTokenError) {
    var writer = ByteWriter()
    writer.write(number: Self.formatVersion)
    writer.write(number: Self.behaviourVersion)
    writer.write(text: run.settings.line)
    writer.write(number: UInt64(run.cursor))
    writer.write(number: digest)
    var journal = JournalWriter()
    journal.write(run)
    writer.write(bytes: journal.bytes)
    text = Self.text(of: writer.bytes)
    if text.utf8.count > Self.characterCountMax { throw .tooLarge(characterCount: text.utf8.count) }
  }

  /// A run that was made from a token.
  public struct Opened: Sendable {
    /// The run at its cursor.
    public var run: Run
    /// Why the state is not the one that was shared, in one line; nil when it is, or when nobody can tell.
    public var difference: String?
    /// Whether the token comes from a version whose fingerprints cannot be compared with those of this one.
    public var isOfOtherVersion: Bool
  }

  /// Makes the run of a token. White space around and within it does not matter.
  ///
  /// - Throws: ``ShareTokenError``.
  public static func open(_ text: String) throws(ShareTokenError) -> Opened {
    try open(bytes: try payload(in: text))
  }

  /// The bare token, if the text contains an intact one.
  public static func find(in text: String) -> String? { (try? payload(in: text)).map(Self.text(of:)) }

  /// Finds a token in surrounding text, and returns its bytes without the checksum.
  ///
  /// Mail and terminals wrap a token and put quote marks or borders between its pieces, and prose may follow it. So every character that
  /// cannot be part of a token is dropped, and the checksum decides at which of these gaps the token ends.
  private static func payload(in text: String) throws(ShareTokenError) -> [UInt8] {
    var letters: [UInt8] = []
    var gaps: [Int] = []
    for scalar in text.unicodeScalars {
      if scalar.isASCII && Base64URL.letters.contains(UInt8(scalar.value)) {
        // Markdown's emphasis looks like part of the token.
        if scalar == "_" { gaps.append(letters.count) }
        letters.append(UInt8(scalar.value))
      } else if let hyphens: String = autocorrectedHyphens[scalar] {
        letters += hyphens.utf8
      } else {
        if gaps.last != letters.count { gaps.append(letters.count) }
        if scalar == "." { letters.append(UInt8(ascii: ".")) }
      }
    }
    let lowercased: [UInt8] = Array(Keyword.folded(String(decoding: letters, as: UTF8.self)).utf8)
    var error: ShareTokenError = .notAToken
    var attemptsLeft: Int = 16
    for name in lowercased.ranges(of: Array("fastraft".utf8)) where attemptsLeft > 0 {
      let version: ArraySlice<UInt8> = letters[name.upperBound...].prefix { (0x30...0x39).contains($0) }
      guard !version.isEmpty, letters[version.endIndex...].first == UInt8(ascii: ".") else { continue }
      guard version.elementsEqual("\(formatVersion)".utf8) else {
        if error == .notAToken { error = .otherFormat }
        continue
      }
      (error, attemptsLeft) = (.damaged, attemptsLeft - 1)
      let body: ArraySlice<UInt8> = letters[(version.endIndex + 1)...].prefix { $0 != UInt8(ascii: ".") }
      for end in [body.endIndex] + gaps.filter({ body.prefix(characterCountMax).indices.contains($0) }) {
        guard let bytes: [UInt8] = Base64URL.bytes(of: String(decoding: body[..<end], as: UTF8.self)), bytes.count > 4 else { continue }
        if checkSum(of: Array(bytes.dropLast(4))) == Array(bytes.suffix(4)) { return Array(bytes.dropLast(4)) }
      }
    }
    throw error
  }

  private static func open(bytes: [UInt8]) throws(ShareTokenError) -> Opened {
    var reader = ByteReader(bytes)
    guard let format = reader.readNumber(), let behaviour = reader.readNumber() else { throw .damaged }
    guard format == formatVersion else { throw .otherFormat }
    guard let line = reader.readText(), let cursor = reader.readNumber(), let digest = reader.readNumber(),
      let journal = reader.readBytes(), reader.isAtEnd, let settings = try? ScenarioSettings.parse(line), cursor <= UInt64(eventCountMax)
    else { throw .damaged }
    var run = Run(settings: settings)
    var inputs = JournalReader(journal)
    while let read = inputs.next(run) {
      guard let input = read.input, run.eventCount < eventCountMax else { throw .damaged }
      run.act(input)
    }
    guard Int(cursor) <= run.eventCount else { throw .damaged }
    run.seek(to: Int(cursor))
    let isOfOtherVersion = behaviour != behaviourVersion
    let isSame = isOfOtherVersion || run.stateDigest() == digest
    return Opened(run: run, difference: isSame ? nil : difference, isOfOtherVersion: isOfOtherVersion)
  }

  private static let difference =
    "the state differs from the one that was shared: the program behaves otherwise than the one that shared it"

  /// Bytes as a token that nobody has damaged, whatever they say.
  package static func text(of bytes: [UInt8]) -> String { prefix + Base64URL.text(of: bytes + checkSum(of: bytes)) }

  private static func checkSum(of bytes: [UInt8]) -> [UInt8] {
    var digest = RunningSum()
    digest.combine(bytes: bytes)
    return (0..<4).map { UInt8(truncatingIfNeeded: digest.value >> ($0 * 8)) }
  }
}

/// Why there is no token, or no run for one.
public enum ShareTokenError: Error, Hashable, Sendable, CustomStringConvertible {
  /// The run does not fit.
  case tooLarge(characterCount: Int)
  /// The text is something else.
  case notAToken
  /// The text was cut or changed.
  case damaged
  /// The token is of another version of the format.
  case otherFormat

  /// What was wrong and what was expected, in one line.
  public var description: String {
    switch self {
    case .tooLarge(let count):
      "the run is too long for a token: \(count) characters, at most \(ShareToken.characterCountMax); save it as a file instead (:save FILE)"
    case .notAToken: "this is no share token; expected a text that begins with fastraft1."
    case .damaged: "the share token is cut or damaged; expected all of it, as it was copied"
    case .otherFormat: "the share token is of another version; expected one that begins with fastraft1."
    }
  }
}

extension ClusterSettings {
  /// The settings as the first line of a scenario says them.
  public var line: String { ScenarioSettings.text(of: self) }
}
