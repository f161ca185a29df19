import Raft
import Simulation
import TextFormats

/// A run encoded as one line of text, from which the same run and cursor can be reproduced on any machine.
///
/// The prefix `fastraft1.` is followed by base64url data: the format and behaviour versions, the settings with any given state, the cursor, a digest of the
/// state at the cursor, the journal of the current branch, the watch if there is one, and a checksum. Consecutive automatic steps are
/// stored as a count, so many thousands of events fit in a token.
package struct ShareToken: Hashable, Sendable {
  package static let characterCountMax = 4096
  static let formatVersion: UInt64 = 1
  /// The version of the state digest. Increment it whenever the same state would get a different digest. A token with another version can
  /// still be opened, but its digest is not checked. The settings name the protocol's rules.
  package static let behaviourVersion: UInt64 = 3
  private static let prefix = "fastraft1."
  private static let autocorrectedHyphens: [Unicode.Scalar: String] = ["–": "--", "—": "--", "‐": "-", "‑": "-"]
  static let eventCountMax: Int = InputLimits.events

  package let text: String

  /// Encodes a run as a token. This replays the whole current branch.
  ///
  /// - Throws: ``ShareTokenError/tooLarge(characterCount:)``.
  package init(_ run: Run) throws(ShareTokenError) {
    try self.init(run, digest: run.stateDigest())
  }

  /// Encodes a run with the given state digest. Tests use this initializer to supply an incorrect digest.
  package init(_ run: Run, digest: UInt64) throws(ShareTokenError) {
    var journal = JournalWriter()
    journal.write(run)
    try self.init(run, digest: digest, journal: journal.bytes)
  }

  init(_ run: Run, digest: UInt64, journal: [UInt8]) throws(ShareTokenError) {
    var writer = ByteWriter()
    writer.write(number: Self.formatVersion)
    writer.write(number: Self.behaviourVersion)
    writer.write(text: run.settings.header)
    writer.write(number: UInt64(run.cursor))
    writer.write(number: digest)
    writer.write(bytes: journal)
    if let watched = run.watched { writer.write(text: "\(watched)") }
    text = Self.text(of: writer.bytes)
    if text.utf8.count > Self.characterCountMax { throw .tooLarge(characterCount: text.utf8.count) }
  }

  package struct Opened: Sendable {
    package var run: Run
    /// A warning if the reproduced state differs from the state that was shared. Nil if they match or cannot be compared.
    package var difference: String?
    /// Whether the token was made by a build that computes state digests differently, so the reproduced state could not be verified.
    package var isOfOtherVersion: Bool
  }

  /// Finds the first intact token in `text` and reproduces its run.
  package static func open(_ text: String) throws(ShareTokenError) -> Opened {
    try open(bytes: try payload(in: text))
  }

  /// Returns the first intact token in `text` without the text around it, or nil if there is none.
  package static func find(in text: String) -> String? { (try? payload(in: text)).map(Self.text(of:)) }

  /// Finds a token in surrounding text, and returns its bytes without the checksum.
  ///
  /// Mail programs and terminals may wrap a token and insert quote marks or borders between its lines, so this method skips every character
  /// that cannot be part of a token. Prose may also follow the token, so the position of each skipped character is tried as the end of the
  /// token until the checksum matches.
  private static func payload(in text: String) throws(ShareTokenError) -> [UInt8] {
    var letters: [UInt8] = []
    var gaps: [Int] = []
    for scalar in text.unicodeScalars {
      if scalar.isASCII && Base64URL.letters.contains(UInt8(scalar.value)) {
        // An underscore can be part of the token or can close Markdown emphasis, so treat it as a possible end of the token.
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
    let name: [UInt8] = Array("fastraft".utf8)
    for start in lowercased.indices where attemptsLeft > 0 && lowercased[start...].starts(with: name) {
      let version: ArraySlice<UInt8> = letters[(start + name.count)...].prefix { (0x30...0x39).contains($0) }
      guard !version.isEmpty, letters[version.endIndex...].first == UInt8(ascii: ".") else { continue }
      guard version.elementsEqual("\(formatVersion)".utf8) else {
        if error == .notAToken { error = .otherFormat }
        continue
      }
      error = .damaged
      attemptsLeft = attemptsLeft - 1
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
      let journal = reader.readBytes(), let settings = ClusterSettings(header: line), cursor <= UInt64(eventCountMax)
    else { throw .damaged }
    let watched = try readWatch(from: &reader)
    let run = replay(journal, with: settings, to: Int(cursor), watching: watched)
    let isOfOtherVersion = behaviour != behaviourVersion
    let isShared: (Run) -> Bool = { isOfOtherVersion || $0.stateDigest() == digest }
    if let run, isShared(run) { return Opened(run: run, difference: nil, isOfOtherVersion: isOfOtherVersion) }
    // Releases up to 0.8 lacked rule R19, so a run that the rule changes opens with the rule switched off.
    if settings.hasSlowDisks {
      var formerSettings = settings
      formerSettings.mutants.append(.appliedBeforeTermDurable)
      if let former = replay(journal, with: formerSettings, to: Int(cursor), watching: watched), isShared(former) {
        return Opened(run: former, difference: nil, isOfOtherVersion: isOfOtherVersion)
      }
    }
    guard let run else { throw .damaged }
    return Opened(run: run, difference: difference, isOfOtherVersion: false)
  }

  private static func readWatch(from reader: inout ByteReader) throws(ShareTokenError) -> Expectation? {
    if reader.isAtEnd { return nil }
    guard let text = reader.readText(), reader.isAtEnd, let parsed = try? Expectation.parse(text, usage: "") else { throw .damaged }
    return parsed.expectation
  }

  /// Returns nil if the journal cannot be replayed with these settings.
  private static func replay(_ journal: [UInt8], with settings: ClusterSettings, to cursor: Int, watching watched: Expectation?) -> Run? {
    var run = Run(settings: settings)
    var inputs = JournalReader(journal)
    while let read = inputs.next(run) {
      guard let input = read.input, run.eventCount < eventCountMax else { return nil }
      run.apply(input)
    }
    guard cursor <= run.eventCount else { return nil }
    run.seek(to: cursor)
    run.watch(watched)
    return run
  }

  private static let difference =
    "the state differs from the shared one: this build behaves differently from the one that made the token"

  /// Wraps arbitrary bytes in a token with a valid checksum.
  package static func text(of bytes: [UInt8]) -> String { prefix + Base64URL.text(of: bytes + checkSum(of: bytes)) }

  private static func checkSum(of bytes: [UInt8]) -> [UInt8] {
    var digest = RunningChecksum()
    digest.combine(bytes: bytes)
    return (0..<4).map { UInt8(truncatingIfNeeded: digest.value >> ($0 * 8)) }
  }
}

package enum ShareTokenError: Error, Hashable, Sendable, CustomStringConvertible {
  /// The count is nil if the encoding stopped at the limit.
  case tooLarge(characterCount: Int?)
  case notAToken
  /// The token is truncated or altered.
  case damaged
  case otherFormat

  package var description: String {
    switch self {
    case .tooLarge(nil):
      "the run is too long for a token: over \(ShareToken.characterCountMax) characters; save it as a file instead (:save FILE)"
    case .tooLarge(let count?):
      "the run is too long for a token: \(count) characters, at most \(ShareToken.characterCountMax); save it as a file instead (:save FILE)"
    case .notAToken: "no share token found; expected text that contains fastraft1."
    case .damaged: "the share token is incomplete or damaged; expected the whole token"
    case .otherFormat: "the share token has an unknown format; this build reads tokens that start with fastraft1."
    }
  }
}

extension ClusterSettings {
  /// These settings formatted as the `cluster` line of a scenario file.
  package var line: String { ScenarioSettings.text(of: self) }
}
