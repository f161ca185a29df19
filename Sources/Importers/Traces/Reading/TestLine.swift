import TextFormats

/// A line that a test framework printed. Any prefix from CI or a container is allowed.
struct TestLine: Sendable {
  enum Kind: Sendable {
    /// A top-level Go test begins.
    case start
    /// A subtest or a titled part begins, which may or may not have a cluster of its own.
    case heading
    /// A parallel Go test begins to run.
    case resume
    /// The following output belongs to another of the running Go tests.
    case switched
    /// pytest's report on a failed test begins. Any events in it were captured from that test.
    case report
    case passed, failed
    /// Output of `t.Logf` or `t.Fatalf`.
    case message
    /// The reason for a failure, such as a panic.
    case error
    /// The process has failed, in a test that may have ended long before.
    case exit
    case allPassed
  }

  private static let phrases: [(text: [UInt8], kind: Kind)] = [
    ("=== RUN", Kind.start), ("=== CONT", .resume), ("=== NAME", .switched), ("--- PASS:", .passed), ("--- FAIL:", .failed),
    ("... Passed", .passed), ("PASSED", .passed), ("FAILED", .failed), ("___ ", .report), ("panic: ", .error), ("fatal error: ", .error),
    ("apply error", .error), ("Fatal: ", .error), ("AssertionError", .error), ("panicked at", .error), (".go:", .message),
    ("exit status ", .exit), ("FAIL\t", .exit), ("ok  \t", .allPassed), ("Test (", .heading), ("::test", .heading),
    (" nil snapshot", .error), (" snapshot decode error", .error),
  ].map { (Array($0.0.utf8), $0.1) }
  /// For each byte, whether a phrase begins with it. Most of a program's own output is rejected by this alone.
  private static let isInitial: [Bool] = (0...255).map { (byte: UInt8) -> Bool in phrases.contains { $0.text[0] == byte } }

  let kind: Kind
  /// The full name of the test or subtest, if the line has one.
  let name: Symbol?
  /// The name without that of the subtest.
  let test: Symbol?

  init?(_ line: JSONScanner, _ symbols: inout SymbolTable) {
    let bytes: UnsafeRawBufferPointer = line.slice(0, min(line.bytes.count, 300))
    var best: (phrase: Int, start: Int)?
    for start in bytes.indices where Self.isInitial[Int(bytes[start])] {
      for (number, phrase) in Self.phrases.enumerated() where phrase.text[0] == bytes[start] && number < best?.phrase ?? .max {
        if bytes[start...].starts(with: phrase.text) && Self.isInPlace(phrase, at: start, in: bytes) { best = (number, start) }
      }
    }
    guard let best else { return nil }
    let phrase: (text: [UInt8], kind: Kind) = Self.phrases[best.phrase]
    let isFollowedByName: Bool = "=-_".utf8.contains(phrase.text[0])
    let start: Int? =
      isFollowedByName ? line.skippingSpace(best.start + phrase.text.count) : bytes.firstPosition(of: Array("::test".utf8)).map { $0 + 2 }
    var word: [UInt8] = Array(bytes.dropFirst(start ?? bytes.count).prefix { $0 > 0x20 && $0 != UInt8(ascii: "@") })
    if phrase.kind == .report {
      // pytest names a method as Class.test_name here.
      if let dot = word.firstPosition(of: Array(".test".utf8)) { word.removeFirst(dot + 1) }
      guard word.starts(with: "test".utf8) else { return nil }
    }
    kind = phrase.kind == .start && word.contains(UInt8(ascii: "/")) ? .heading : phrase.kind
    name = word.isEmpty ? nil : symbols.intern(word)
    test = word.isEmpty ? nil : symbols.intern(Array(word.prefix { $0 != UInt8(ascii: "/") }))
  }

  /// Rejects phrases that a program's own output often has, unless they are where a test framework puts them.
  private static func isInPlace(_ phrase: (text: [UInt8], kind: Kind), at start: Int, in bytes: UnsafeRawBufferPointer) -> Bool {
    let before: Slice<UnsafeRawBufferPointer> = bytes[..<start]
    if phrase.kind == .message { return before.reversed().drop { $0 > 0x20 }.starts(with: "    ".utf8) }
    if phrase.text[0] == UInt8(ascii: " ") {
      // log.Fatal prints the time and then the whole message.
      let followsTime = before.last.map { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) } ?? false
      return followsTime && start + phrase.text.count == bytes.count
    }
    guard phrase.text.elementsEqual("PASSED".utf8) || phrase.text.elementsEqual("FAILED".utf8) else { return true }
    return bytes.includes("::test") || before.reversed().starts(with: " ...".utf8) || (start == 0 && bytes.count == phrase.text.count)
  }
}
