import NcursesTerminal
import TerminalUI
import Testing

@Suite("Decoding terminal input")
struct InputDecoderTests {
  private static let known: [(String, KeyEvent)] = [
    // Cursor keys in normal and application mode and with modifiers, as sent by xterm, rxvt, the Linux console and PuTTY.
    ("\u{1B}[A", .up), ("\u{1B}OA", .up), ("\u{1B}[1;5C", .modified(.control, .right)), ("\u{1B}[1;2C", .modified(.shift, .right)),
    ("\u{1B}[1;6D", .modified([.control, .shift], .left)), ("\u{1B}O5C", .modified(.control, .right)),
    ("\u{1B}Oc", .modified(.control, .right)),
    ("\u{1B}[c", .modified(.shift, .right)), ("\u{1B}\u{1B}[A", .modified(.alt, .up)), ("\u{1B}[1;129A", .up),
    ("\u{1B}[H", .home), ("\u{1B}[1~", .home), ("\u{1B}[7~", .home), ("\u{1B}[4~", .end), ("\u{1B}[3;5~", .modified(.control, .delete)),
    ("\u{1B}[3^", .modified(.control, .delete)), ("\u{1B}[3$", .modified(.shift, .delete)), ("\u{1B}[5~", .pageUp), ("\u{1B}[Z", .backTab),
    ("\u{1B}OP", .function(1)), ("\u{1B}[11~", .function(1)), ("\u{1B}[[A", .function(1)),
    ("\u{1B}[15;2~", .modified(.shift, .function(5))),
    ("\u{1B}[24~", .function(12)), ("\u{1B}OM", .enter), ("\u{1B}Ok", .character("+")),
    // Keys reported by code point, as kitty, foot and xterm do on request.
    ("\u{1B}[101;6u", .modified([.control, .shift], .character("e"))), ("\u{1B}[117;5u", .control("u")), ("\u{1B}[97;3u", .alt("a")),
    ("\u{1B}[97;2u", .character("A")), ("\u{1B}[27u", .escape), ("\u{1B}[13;2u", .enter), ("\u{1B}[9;2u", .backTab),
    ("\u{1B}[27;2;65~", .character("A")), ("\u{1B}[63;2u", .character("?")), ("\u{1B}[32;2u", .modified(.shift, .character(" "))),
    ("\u{1B}[97:65;2;65u", .character("A")), ("\u{1B}[27;5;9~", .modified(.control, .tab)), ("\u{1B}[57417u", .left),
    // Keys pressed with Alt.
    ("\u{1B}x", .alt("x")), ("\u{1B}é", .alt("é")), ("\u{1B}\r", .modified(.alt, .enter)), ("\u{1B}\u{7F}", .modified(.alt, .backspace)),
    // Mouse reports in the SGR, X10 and urxvt formats.
    ("\u{1B}[<0;11;8M", .mouse(MouseEvent(.press(.left), at: Point(x: 10, y: 7)))),
    ("\u{1B}[<2;11;8m", .mouse(MouseEvent(.release(.right), at: Point(x: 10, y: 7)))),
    ("\u{1B}[<65;1;1M", .mouse(MouseEvent(.wheelDown, at: Point(x: 0, y: 0)))),
    ("\u{1B}[M@,(", .mouse(MouseEvent(.drag, at: Point(x: 11, y: 7)))),
    ("\u{1B}[32;5;6M", .mouse(MouseEvent(.press(.left), at: Point(x: 4, y: 5)))),
    ("界", .character("界")), ("\u{1C}", .control("\\")),
    ("\u{1B}[200~one\r\ntwo\rQ\u{1B}[A\u{1B}[201~", .paste("one\ntwo\nQ\u{1B}[A")),
  ]

  private static let nothing = [
    // Focus events, terminal reports (position, attributes, modes, size, colour), control strings, key releases and unknown sequences.
    "\u{1B}[I", "\u{1B}[O", "\u{1B}[24;80R", "\u{1B}[?62;4c", "\u{1B}[>0;276;0c", "\u{1B}[?2026;2$y", "\u{1B}[4;1$y", "\u{1B}[8;24;80t",
    "\u{1B}[0n",
    "\u{1B}]11;rgb:ffff/ffff/ffff\u{7}", "\u{1B}]11;rgb:ffff/ffff/ffff\u{1B}\\", "\u{1B}]52;c;SGVsbG8gUXVpdA==\u{7}",
    "\u{1B}]lQuit\u{1B}\\",
    "\u{1B}P1$r0m\u{1B}\\", "\u{1B}P>|kitty(0.35) ✓\u{1B}\\", "\u{1B}P!|00000000\u{1B}\\", "\u{1B}_Gi=31;OK\u{1B}\\",
    "\u{1B}^private\u{1B}\\",
    "\u{1B}Xstart\u{1B}\\", "\u{1B}[97;1:3u", "\u{1B}[1;5:3C", "\u{1B}[999;5~", "\u{1B}[1;2;3;4Q", "\u{1B}[?1;2Q", "\u{1B}[57441u",
    "\u{1B}[!p", "\u{1B}[3u", "\u{1B}[27;1;3~",
    "\u{9B}I", "\u{9D}11;rgb:0/0/0\u{7}", "\u{1B}[<35;5;5M", "\u{1B}Oz",
  ]

  private func keys(_ pieces: [some Collection<UInt8>]) -> [KeyEvent] {
    var decoder = InputDecoder()
    var keys: [KeyEvent] = []
    for piece in pieces {
      decoder.feed(piece)
      while let key = decoder.next() { keys.append(key) }
    }
    return keys
  }

  @Test("Each key is decoded however its bytes are split", arguments: known)
  func splitting(sequence: String, key: KeyEvent) {
    let bytes = Array(sequence.utf8)
    #expect(keys([bytes]) == [key])
    #expect(keys(bytes.map { [$0] }) == [key])
    for cut in 1..<max(bytes.count, 2) { #expect(keys([bytes[..<cut], bytes[cut...]]) == [key], "cut at \(cut)") }
  }

  @Test("Sequences that are not keys are ignored however they are split, and the next key is decoded", arguments: nothing)
  func swallowing(sequence: String) {
    let bytes = Array((sequence + "z").utf8)
    #expect(keys([bytes]) == [.character("z")])
    #expect(keys(bytes.map { [$0] }) == [.character("z")])
  }

  @Test("A long pause after Escape yields Escape, followed by the sequence's key if it has one")
  func pausing() {
    let sequences = Self.known.map { ($0.0, [$0.1]) } + Self.nothing.map { ($0, []) }
    // Skip the sequences that can't be distinguished from typed input.
    let ambiguous = ["\u{1B}Oz", "\u{1B}]lQuit\u{1B}\\", "\u{1B}Ok", "\u{1B}\u{1B}[A"]
    for (sequence, keys) in sequences where sequence.utf8.first == 0x1B && sequence.utf8.count > 2 && !ambiguous.contains(sequence) {
      if case .alt(let character)? = keys.first, !character.isASCII { continue }
      var decoder = InputDecoder()
      decoder.feed([0x1B])
      #expect(decoder.timeoutMilliseconds != nil)
      decoder.handleTimeout()
      decoder.feed(sequence.utf8.dropFirst())
      var heard: [KeyEvent] = []
      while let key = decoder.next() { heard.append(key) }
      #expect(heard == [.escape] + keys, "\(sequence.debugDescription)")
    }
  }

  @Test("A lone Escape is a key after the timeout, and so are the keys typed after it")
  func escape() {
    var decoder = InputDecoder()
    for text in ["[", "O", "P", "]", "l"] {
      decoder.feed([0x1B])
      #expect(decoder.next() == nil)
      decoder.handleTimeout()
      decoder.feed(text.utf8)
      #expect(decoder.next() == .escape)
      #expect(decoder.next() == .character(Character(text)))
    }
    decoder.feed([0x1B, 0x1B])
    decoder.handleTimeout()
    #expect([decoder.next(), decoder.next(), decoder.next()] == [.escape, .escape, nil])
  }

  @Test("Escape and Ctrl-C end an unterminated control string or paste", arguments: ["\u{1B}]0;x", "\u{1B}Pabc", "\u{1B}[200~abc"])
  func unterminatedSequences(start: String) {
    for (byte, key) in [(0x1B, KeyEvent.escape), (0x03, .control("c"))] as [(UInt8, KeyEvent)] {
      var decoder = InputDecoder()
      decoder.feed(start.utf8)
      decoder.feed([byte])
      if decoder.timeoutMilliseconds != nil { decoder.handleTimeout() }
      var keys: [KeyEvent] = []
      while let key = decoder.next() { keys.append(key) }
      #expect(keys.last == key)
      decoder.feed("z".utf8)
      #expect(decoder.next() == .character("z"))
    }
  }

  private func keysAfterPauses(_ pieces: [String]) -> [KeyEvent] {
    var decoder = InputDecoder()
    var keys: [KeyEvent] = []
    for piece in pieces {
      decoder.feed(piece.utf8)
      while decoder.timeoutMilliseconds != nil { decoder.handleTimeout() }
      while let key = decoder.next() { keys.append(key) }
    }
    return keys
  }

  @Test(arguments: ["X", "P", "]", "^", "_", "[", "O", "Xll", "[1;5", "[M", "[[", "O5"])
  func anIncompleteSequenceBecomesItsKeys(rest: String) {
    let typed: [KeyEvent] = [.escape] + rest.map { .character($0) }
    #expect(keysAfterPauses(["\u{1B}" + rest, "?"]) == typed + [.character("?")])
    if rest != "[M" { #expect(keysAfterPauses(["\u{1B}" + rest + "\r"]) == typed + [.enter]) }
  }

  @Test func theRestOfAStalledPasteIsNotKeys() {
    #expect(keysAfterPauses(["\u{1B}[200~crash ", "Quickly\u{1B}[201~", "?"]) == [.paste("crash "), .paste("Quickly"), .character("?")])
    #expect(keysAfterPauses(["\u{1B}[200~crash", "?"]) == [.paste("crash"), .character("?")])
  }

  @Test func anEscapeBeforeAClickOrAPasteIsAKey() {
    let click = KeyEvent.mouse(MouseEvent(.press(.left), at: Point(x: 0, y: 0)))
    #expect(keysAfterPauses(["\u{1B}\u{1B}[<0;1;1M"]) == [.escape, click])
    #expect(keysAfterPauses(["\u{1B}\u{1B}[200~a\u{1B}[201~"]) == [.escape, .paste("a")])
  }

  @Test("Terminal reports are parsed")
  func reports() {
    var decoder = InputDecoder()
    decoder.feed("\u{1B}]11;rgb:ffff/8080/0000\u{1B}\\".utf8)
    #expect(decoder.reports.background == RGB(hex: "#FF8000"))
    #expect(!decoder.reports.hasAttributes)
    decoder.feed("\u{1B}]11;rgb:f/8/0\u{7}\u{1B}[?62c".utf8)
    #expect(decoder.reports.background == RGB(hex: "#FF8800"))
    #expect(decoder.reports.hasAttributes)
    #expect(decoder.next() == nil)
  }

  @Test("An expected reply is not read as keys, even with a pause after every byte")
  func slowReply() {
    let pauseMilliseconds: Int = 300
    var decoder = InputDecoder()
    decoder.expectReports()
    for byte in "a\u{1B}]11;rgb:ffff/ffff/ffff\u{1B}\\\u{1B}[?62cz".utf8 {
      decoder.feed([byte])
      while let timeout = decoder.timeoutMilliseconds, timeout < pauseMilliseconds { decoder.handleTimeout() }
    }
    #expect(decoder.reports.background == RGB(hex: "#FFFFFF"))
    #expect([decoder.next(), decoder.next(), decoder.next()] == [.character("a"), .character("z"), nil])
    decoder.feed([0x1B])
    decoder.handleTimeout()
    #expect(decoder.next() == .escape)
  }

  @Test("A terminal that never replies delays only the first Escape", arguments: [false, true])
  func noReply(isFollowedByKey: Bool) {
    var decoder = InputDecoder()
    decoder.expectReports()
    decoder.feed([0x1B])
    decoder.handleTimeout()
    if !isFollowedByKey { decoder.handleTimeout() }
    decoder.feed("z\u{1B}".utf8)
    decoder.handleTimeout()
    #expect([decoder.next(), decoder.next(), decoder.next()] == [.escape, .character("z"), .escape])
  }

  @Test("The decoder still works after 100 KB of random bytes")
  func randomBytes() {
    var value: UInt64 = 1
    var bytes: [UInt8] = []
    for _ in 0..<100_000 {
      value = value &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      bytes.append(value >> 60 == 0 ? 0x1B : UInt8(truncatingIfNeeded: value >> 33))
    }
    var decoder = InputDecoder()
    for start in stride(from: 0, to: bytes.count, by: 997) { decoder.feed(bytes[start..<min(start + 997, bytes.count)]) }
    while decoder.next() != nil {}
    for _ in 0..<2 {
      decoder.feed([0x1B])
      decoder.handleTimeout()
    }
    while decoder.next() != nil {}
    decoder.feed("z".utf8)
    #expect(decoder.next() == .character("z"))
  }

  @Test("Brightness is derived from a background colour or from COLORFGBG")
  func brightness() {
    #expect(RGB(hex: "#FDF6E3").map(Brightness.init(of:)) == .light)
    #expect(RGB(hex: "#002B36").map(Brightness.init(of:)) == .dark)
    let values = [
      ("15;0", Brightness.dark), ("0;15", .light), ("0;default;15", .light), ("12;8", .dark), ("0;7", .light), ("0;default", nil),
      ("", nil),
    ]
    for (value, brightness) in values { #expect(Brightness(colorFGBG: value) == brightness, "\(value)") }
  }
}
