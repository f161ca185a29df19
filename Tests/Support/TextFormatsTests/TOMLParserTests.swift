import Testing
import TextFormats

@Suite struct TOMLParserTests {
  private static func text(of value: TOMLValue) -> String {
    switch value.content {
    case .string(let text): "<\(text)>"
    case .integer(let number): "\(number)"
    case .float(let number): "\(number)"
    case .boolean(let flag): "\(flag)"
    case .date(let text): "@\(text)"
    case .array(let values): "[\(values.map(text).joined(separator: " "))]"
    case .table(let members): "{\(members.map { "\($0):\(text(of: $1))" }.sorted().joined(separator: " "))}"
    }
  }

  private static let valid: [(String, String)] = [
    ("a = [1_000, -2, +3, 0xff, 0o7, 0b11, 1.5, 1e3, -inf, true]", "{a:[1000 -2 3 255 7 3 1.5 1000.0 -inf true]}"),
    ("a = [1979-05-27, 07:32:00.5, 1979-05-27 07:32:00-07:00]", "{a:[@1979-05-27 @07:32:00.5 @1979-05-27 07:32:00-07:00]}"),
    (#"a = ["\t\u00e9\U0001F642\"\\", 'C:\x']"#, "{a:[<\té🙂\"\\> <C:\\x>]}"),
    ("a = \"\"\"\none \\\n   two\"\"\"\"\"\nb = '''\n[\n\\n'''", "{a:<one two\"\"> b:<[\n\\n>}"),
    ("a = [ # first\n  [1],\n  {b.c = 2},\n]", "{a:[[1] {b:{c:2}}]}"),
    ("[a.b]\nc = 1\n[a]\n\"d.e\" . f = 2\n\"\" = 3", "{a:{:3 b:{c:1} d.e:{f:2}}}"),
    ("[[a]]\nb = 1\n[a.c]\n[[a]]\n[[a.d]]\ne = 2", "{a:[{b:1 c:{}} {d:[{e:2}]}]}"),
    ("[a]\nb.c = 1\nb.d = 2\n[a.b.e]", "{a:{b:{c:1 d:2 e:{}}}}"),
    ("```toml\ra = “x”\r\nb = {c = ‘y’,\n}\n```", "{a:<x> b:{c:<y>}}"),
    ("a = 'x\u{2028}y'\n", "{a:<x\u{2028}y>}"), ("a = 1\u{2028}b = 2", "{a:1 b:2}"),
    ("a = '''x\u{85}''' # y", "{a:<x\u{85}>}"), ("# Title\u{2028}a = 1", "{a:1}"),
    ("a = [0, -0.0, 0e0, 1E+0_2, 0x0_f, 2000-02-29t23:59:60.5z]", "{a:[0 -0.0 0.0 100.0 15 @2000-02-29t23:59:60.5z]}"),
  ]

  @Test(arguments: valid) func parses(source: String, expected: String) throws {
    #expect(Self.text(of: try TOMLParser.parse(source)) == expected)
  }

  @Test(
    "Invalid TOML is refused at its line",
    arguments: [
      "a=1979-05-27T:", "[", "[]", "[[a]", "[é]", "a = [}", "a = [1 2]", "a = [,]", "a = {b}", "a", "a =", "a = b", "a = 'b", "a = \"\\q\"",
      "a = \"\\uD800\"", "a = 1 b = 2", "a = 99999999999999999999", "a = 0x-1", "x = 2", "[x]", "x.y = 1", "[[x]]", "[t]", "[[t]]",
      "a = {b = 1, b = 2}", "a = " + String(repeating: "[", count: 100_000), String(repeating: "a.", count: 100_000),
    ])
  func refuses(line: String) {
    let error = #expect(throws: TOMLError.self) { try TOMLParser.parse("x = 1\nt.u = 1\n" + line) }
    #expect(error?.line == 3)
  }

  @Test(arguments: [
    "007", "-01", "1__0", "1_.0", "+_1", "0x_1", "0b2", "1.", ".5", "1.e3", "01.5", "1e", "infinity", "nan(1)", "-0x1.8p1", "1900-02-29",
    "2024-04-31", "2024-13-01", "24:00:00", "00:60:00", "00:00:00Z", "2024-01-01T00:00:00+24:00",
  ])
  func rejectsMalformedLiterals(literal: String) { #expect(throws: TOMLError.self) { try TOMLParser.parse("a = " + literal) } }

  @Test("Every single-scalar edit of a valid document parses or is refused at one of its lines") func edits() {
    var refused = 0
    for (source, _) in Self.valid {
      let scalars = Array(source.unicodeScalars)
      for position in scalars.indices {
        for inserted in [""] + "[]{}\"'\\.,=#:\n\u{0}\u{301}".unicodeScalars.map({ String($0) }) {
          var edited = String(String.UnicodeScalarView(scalars[..<position])) + inserted
          edited.unicodeScalars += scalars[(position + 1)...]
          do throws(TOMLError) { _ = try TOMLParser.parse(edited) } catch {
            refused += 1
            #expect((1...SourceText.lines(of: edited).count).contains(error.line))
          }
        }
      }
    }
    #expect(refused > 1000)
  }
}
