import Testing
import TextFormats

@Suite("Escaping") struct EscapingTests {
  @Test func markupEscapesDelimitersInsideGraphemeClusters() {
    #expect(Array(MarkupText.escaped("\u{600}<b a=\"'>\u{338}&").utf8) == Array("\u{600}&lt;b a=&quot;&#39;&gt;\u{338}&amp;".utf8))
    #expect(MarkupText.escaped("\u{0}\u{1B}\u{FFFE}\u{FFFF}\t") == "\u{FFFD}\u{FFFD}\u{FFFD}\u{FFFD}\t")
  }

  @Test func scriptJSONHasNoAngleBracket() {
    #expect(JSONText.embeddedInScript(JSONText.string("\u{600}</script><!--")) == "\"\u{600}\\u003c/script>\\u003c!--\"")
  }

  @Test func jsonKeepsUnprintableScalarsAsEscapes() {
    #expect(JSONText.string("\u{9B}\u{202E}\u{FFFF}\"\u{301}") == "\"\\u009b\\u202e\\uffff\\\"\u{301}\"")
  }

  @Test func mermaidUsesEntities() {
    #expect(MermaidText.escaped("a;b <c> #1 End %% $$x$$") == "a#59;b #60;c#62; #35;1 #69;nd #37;#37; #36;#36;x#36;#36;")
    #expect(MermaidText.escaped("style:# a: \u{600};\r\nb") == "style#58;#35; a: \u{600}#59;  b")
  }

  @Test func aShiVizEventIsOneLineAndNeverAClock() {
    #expect(ShiVizText.escaped("a\u{2028}b\rc") == "a b c")
    #expect(ShiVizText.escaped("S1 {\"S1\":1}") == "S1  {\"S1\":1}")
  }

  @Test func templatesAreFilledInOnePass() {
    let values = ["a": "{{b}}", "b": "{{a}}"]
    #expect(TextTemplate.fill(Array("{{a}} {{{b}}} {{c}} {{a {{".utf8), with: values) == "{{b}} {{{a}}} {{c}} {{a {{")
  }

  /// The input lengths cover every case of the hash function's padding. The expected hashes come from Python's hashlib.
  @Test(arguments: [
    (0, "'sha256-47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU='"),
    (55, "'sha256-n0OQ+NMMLdkuyfCVtl4rmumwqSWlJY4kHJ8ekQ9zQxg='"),
    (56, "'sha256-s1Q5pKxvCUi21vnjxq8PX1kM4g8b3nCQ73lwaG7Gc4o='"),
    (1000, "'sha256-Qe3s5C1j6Nm/UVqbppMuHCDLyfWl0TRkWttdsblzfqM='"),
  ])
  func policyHashes(count: Int, source: String) {
    #expect(ContentSecurityPolicy.source(for: String(repeating: "a", count: count)) == source)
  }
}
