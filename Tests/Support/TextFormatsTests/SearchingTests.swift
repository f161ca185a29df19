import Testing
import TextFormats

@Suite("Searching and scanning text") struct SearchingTests {
  @Test("searches agree with the standard library on every short text")
  func againstStandardLibrary() {
    var texts = [""]
    for length in 0..<5 { texts += texts.filter { $0.count == length }.flatMap { text in ["a", "b", "é"].map { text + $0 } } }
    for text in texts {
      for part in texts where (1...2).contains(part.count) {
        #expect(text.firstRange(ofText: part) == text.firstRange(of: part))
        #expect(text.dropFirst().split(atText: part) == text.dropFirst().split(separator: part))
        #expect(text.replacing(text: part, with: "ab") == text.replacing(part, with: "ab"))
        #expect(text.droppingPrefix(part) == text.trimmingPrefix(part))
      }
    }
  }

  @Test("a combining mark does not hide a match")
  func combiningMark() {
    #expect("a->\u{301}b".contains(text: "->"))
    #expect("a->\u{301}b".split(atText: "->") == ["a", "\u{301}b"])
  }

  @Test("a scanner consumes from both ends, and nothing when it finds no match")
  func scanner() {
    var scanner = ScalarScanner("[x7 t12]")
    let results = [
      scanner.take("x"), scanner.take(oneOf: "([") == "[", scanner.takeLastNumber(after: " t"), scanner.takeLast("]"),
      scanner.takeLastNumber(after: "x"), scanner.takeLastNumber(after: " t"),
    ]
    #expect(results == [false, true, false, true, false, true])
    #expect(scanner.rest == "x7")
  }

  @Test("a match that is abandoned leaves the text as it was")
  func replacing() {
    let text = ScalarScanner.replacing(in: "node x, node 12") { $0.take("node ") ? $0.takeDigits().map { "S\($0)" } : nil }
    #expect(text == "node x, S12")
  }

  @Test("a dictionary keeps each key's first value, even if it is nil")
  func dictionaries() {
    #expect([Int: Int?](keepingFirst: [(1, nil), (2, 5), (1, 7), (2, 6)]) == [1: nil, 2: 5])
    #expect([3, 1, 3].counts() == [1: 1, 3: 2])
  }
}
