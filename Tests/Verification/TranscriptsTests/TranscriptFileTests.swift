import Testing
import Transcripts

@Suite("The format of transcripts")
struct TranscriptFileTests {
  private func parse(_ text: String) throws -> TranscriptFile { try TranscriptFile(parsing: text, name: "t.txt") }

  @Test("A directive has a command, arguments, input and expected output")
  func directive() throws {
    let file = try parse("# note\n\nvote cfg=(1, 2) votes=(y,_) x=3 7\nin\n  put \n\n----\nout\nput\n\n# end\n")
    let directive = try #require(file.directives.first)
    #expect(file.directives.count == 1)
    #expect(directive.line == 3 && directive.command == "vote")
    #expect(
      directive.arguments == [
        DirectiveArgument(key: "cfg", values: ["1", "2"]), DirectiveArgument(key: "votes", values: ["y", "_"]),
        DirectiveArgument(key: "x", values: ["3"]), DirectiveArgument(key: "7"),
      ])
    #expect(directive.input == "in\n  put")
    #expect(directive.expected == "out\nput\n")
    #expect(directive.text == "vote cfg=(1,2) votes=(y,_) x=3 7")
  }

  @Test("A value may be empty")
  func emptyValue() throws {
    let arguments = try parse("a x= y\n----\n").directives[0].arguments
    #expect(arguments == [DirectiveArgument(key: "x", values: [""]), DirectiveArgument(key: "y")])
  }

  @Test("Output that contains blank lines is enclosed in double separators")
  func doubleSeparators() throws {
    let file = try parse("a\n----\n----\none\n\n----\ntwo\n----\n----\nb\n----\n")
    #expect(file.directives.map(\.expected) == ["one\n\n----\ntwo\n", ""])
  }

  @Test("A backslash continues a line, the end of the file ends an output, and subtest lines are skipped")
  func layout() throws {
    let file = try parse("subtest part\n\nadd \\\n  one \\\n  two\n----\nok")
    #expect(file.directives.map(\.text) == ["add one two"])
    #expect(file.directives[0].line == 3 && file.directives[0].expected == "ok\n")
    #expect(try parse("a\r\n----\r\nok\r\n").directives[0].expected == "ok\n")
  }

  @Test("Only spaces separate words, and other whitespace is skipped before a word")
  func whiteSpace() throws {
    func arguments(_ line: String) throws -> [String] { try parse(line + "\n----\n").directives[0].arguments.map(\.key) }
    #expect(try arguments("propose 1 \u{a0}x") == ["1", "x"])
    #expect(try arguments("propose 1 a\u{a0}b \t c\td") == ["1", "a\u{a0}b", "c\td"])
    #expect(try parse("add\tone\n----\n").directives[0].command == "add\tone")
    // A combining mark forms one `Character` with the preceding space or symbol, but the parser works on bytes.
    #expect(try arguments("propose 1 \u{301}a")[1].utf8.elementsEqual("\u{301}a".utf8))
    #expect(try parse("a x=\u{301}\n----\n").directives[0].arguments[0].values?[0].utf8.elementsEqual("\u{301}".utf8) == true)
    #expect(try parse("#\u{301} a comment\n\na\n----\n").directives.count == 1)
  }

  @Test("Parentheses are part of a word and nest in lists, and values keep trailing whitespace")
  func parentheses() throws {
    let arguments = try parse("propose 1 foo(bar) a)b x=(f(1, 2), (3) ,) y=()z\n----\n").directives[0].arguments
    #expect(
      arguments == [
        DirectiveArgument(key: "1"), DirectiveArgument(key: "foo(bar)"), DirectiveArgument(key: "a)b"),
        DirectiveArgument(key: "x", values: ["f(1, 2)", "(3) ", ""]), DirectiveArgument(key: "y", values: [""]),
        DirectiveArgument(key: "z"),
      ])
  }

  @Test("Only a trailing backslash continues a line")
  func continuation() throws {
    #expect(try parse("a \\\\\n\n----\n").directives[0].text == "a \\")
    #expect(try parse("a \\\n b\\\n c\n----\n").directives[0].text == "a b c")
  }

  @Test("Outputs are compared by bytes, not by Unicode equivalence")
  func bytes() throws {
    let directive = try parse("a\n----\n\u{e9}\n").directives[0]
    #expect(directive.expects("\u{e9}\n") && !directive.expects("e\u{301}\n"))
    #expect(AlignedRow.rows(expected: "\u{e9}", actual: "e\u{301}").allSatisfy { !$0.isSame })
  }

  @Test("A file without directives passes and is rewritten unchanged", arguments: ["", "\n", "# note\n\n"])
  func noDirectives(text: String) throws {
    #expect(try parse(text).directives.isEmpty)
    #expect(try parse(text).rewritten(with: []) == text)
  }

  @Test(
    "Syntax errors include the line number",
    arguments: [
      ("\n\na b\n", "t.txt:3: expected ---- after the directive a"),
      ("a x=((1,2)\n----\n", "t.txt:1: cannot parse directive at column 11: expected )"),
      ("a x=(1,2\n----\n", "t.txt:1: cannot parse directive at column 9: expected )"),
      ("a =1\n----\n", "t.txt:1: cannot parse directive at column 3: expected a word"),
      ("a\n----\n----\nx\n----\n", "t.txt:1: expected two lines of ---- at the end of the output"),
    ])
  func malformed(text: String, message: String) {
    let error = #expect(throws: TranscriptError.self) { try self.parse(text) }
    #expect(error?.description == message)
  }

  @Test("Rewriting changes only the outputs, and adds double separators where needed")
  func rewriting() throws {
    let file = try parse("# note\na\n----\none\n\n# more\nb\n----\n----\nx\n\ny\n----\n----\n\nc\n----\nz")
    #expect(
      file.rewritten(with: file.directives.map(\.expected))
        == "# note\na\n----\none\n\n# more\nb\n----\n----\nx\n\ny\n----\n----\n\nc\n----\nz\n")
    #expect(
      file.rewritten(with: ["1\n\n2\n", "plain\n", "----\nx\n"])
        == "# note\na\n----\n----\n1\n\n2\n----\n----\n\n# more\nb\n----\nplain\n\nc\n----\n----\n----\nx\n----\n----\n")
  }

  @Test("A rewritten file parses to the outputs that were written")
  func rewritingReadsBack() throws {
    let file = try parse("a\n----\nb\n\nb\n----\n----\nx\n----\n----\nc\n----\n")
    let outputs = ["p\n", "q\n", "r\n\n----\ns\n"]
    #expect(try parse(file.rewritten(with: outputs)).directives.map(\.expected) == outputs)
  }
}
