import Testing
import TextFormats

@Suite struct SourceTextTests {
  private static let sample = "# Título ‘x’ 🙂\r\nsettle\r\n"

  private static func utf16(_ text: String, isBigEndian: Bool) -> [UInt8] {
    text.utf16.flatMap { isBigEndian ? [UInt8($0 >> 8), UInt8($0 & 0xFF)] : [UInt8($0 & 0xFF), UInt8($0 >> 8)] }
  }

  @Test("UTF-8, and UTF-16 with a byte order mark, decode to the same text") func encodings() throws {
    let marked = "\u{FEFF}" + Self.sample
    let files = [
      Array(Self.sample.utf8), Array(marked.utf8), Self.utf16(marked, isBigEndian: false), Self.utf16(marked, isBigEndian: true),
    ]
    for bytes in files { #expect(try SourceText.decode(bytes) == Self.sample) }
  }

  @Test("UTF-16 without a byte order mark is refused", arguments: [false, true]) func unmarked(isBigEndian: Bool) {
    let error = #expect(throws: SourceText.DecodingError.self) { try SourceText.decode(Self.utf16(Self.sample, isBigEndian: isBigEndian)) }
    #expect(error?.problem.contains("save it as UTF-8") == true)
  }

  @Test("A legacy encoding is refused at its line, and binary data is refused") func undecodable() {
    let legacy = #expect(throws: SourceText.DecodingError.self) { try SourceText.decode(Array("a\r\nb\r\ncaf".utf8) + [0xE9, 0x0A]) }
    #expect(legacy?.line == 3 && legacy?.problem == "not valid UTF-8; save the file as UTF-8")
    for bytes in [[0x7F, 0x45, 0, 0, 1], [0xFF, 0xFE, 0x41], [0xFF, 0xFE, 0, 0, 0x41, 0, 0, 0], [0xFF, 0xFE, 0, 0xD8]] as [[UInt8]] {
      let error = #expect(throws: SourceText.DecodingError.self) { try SourceText.decode(bytes) }
      #expect(error?.problem == "not a text file (if it is one, save it as UTF-8)")
    }
  }

  @Test(arguments: ["\n", "\r\n", "\r", "\r\r\n", "\u{B}", "\u{85}", "\u{2028}", "\u{2029}"]) func lineEndings(ending: String) {
    #expect(SourceText.lines(of: ["\u{FEFF}a", "", "\u{301}b", ""].joined(separator: ending)) == ["a", "", "\u{301}b", ""])
  }

  @Test func aRareSeparatorInsideAnOrdinaryLineIsText() {
    #expect(SourceText.lines(of: "a\u{2028}b\nc") == ["a\u{2028}b", "c"])
  }

  @Test(arguments: [
    ("", ""), ("prevote", "prevote"), ("pre-vote", "prevote"), ("_pre_vote", "prevote"), ("A", "a"), ("Z", "z"), ("@[", "@["),
    ("pre\u{2011}vo\u{200B}te", "prevote"), ("Ｐｒｅ＿ｖｏｔｅ", "prevote"), ("é-日", "é日"),
  ])
  func keywordsAreNormalized(typed: String, key: String) { #expect(Keyword.key(typed) == key) }

  @Test func suggestions() {
    let verbs = ["propose", "put", "crash", "forget-leader"]
    for (typed, meant) in [("propsoe", "propose"), ("Prpose", "propose"), ("crahs", "crash"), ("forget", "forget-leader"), ("fly", nil)] {
      #expect(Keyword.suggestion(for: typed, in: verbs) == meant)
    }
    #expect(Keyword.match("Forget_Leader", in: verbs) == "forget-leader")
  }
}
