import Foundation
import TerminalUI
import Testing
import UserFiles

@Suite("Theme errors and warnings")
struct ThemeErrorsTests {
  private func problem(_ text: String) -> String? {
    do {
      _ = try ThemeLibrary.read(text, file: "my.toml")
      return nil
    } catch {
      return error.description
    }
  }

  @Test(
    "an error names the file, the line and the cause",
    arguments: [
      ("[colors]\nself = \"orange\"", ##"2: colors.self is "orange"; expected "#RRGGBB" or "default""##),
      ("[colors]\n\nself = 7", ##"3: colors.self is an integer; expected "#RRGGBB", "default" or a table with true, indexed and ansi"##),
      ("[colors]\nself = { true = \"#E69F00\", indexed = -1 }", "2: colors.self.indexed is -1; expected an integer from 0 to 255"),
      ("[colors.self]\ntrue = \"#E69F00\"\nansi = \"yelow\"", #"3: colors.self.ansi is "yelow"; did you mean "yellow"?"#),
      ("[colors]\nself = { indexed = 3 }", ##"2: colors.self needs true = "#RRGGBB""##),
      ("[colors]\nself = #E69F00", ##"2: invalid TOML: expected a value (a colour needs quotes), found "#E69F00""##),
      ("name = 3", "1: name is an integer; expected a string"), ("roles = true", "1: roles is a boolean; expected a table"),
      (
        "[roles.title]\nattributes = [\"bold\",\n\"blink\"]",
        #"3: roles.title.attributes is "blink"; expected one of bold, underline, reverse, dim"#
      ),
      ("# a comment\nnmae = \"x\"", #"2: unknown key "nmae"; did you mean "name"?"#),
      ("[roles]\ntitel = {}", #"2: unknown role "titel" in roles; did you mean "title"?"#),
      ("[roles]\ntitle = { colour = \"x\" }", #"2: unknown key "colour" in roles.title; did you mean "color"?"#),
      (
        "[colors]\nred = \"#FF0000\"\n[roles]\ntitle = { color = \"blue\" }",
        #"4: roles.title.color is "blue", which is not in [colors]; expected one of red, default"#
      ),
      ("inherits = \"drak\"", #"1: inherits is "drak"; did you mean "dark"?"#),
      ("name = \"x\"\n[colors\nself = 1", "2: invalid TOML: expected ]"),
      ("a=1979-05-27T:", #"1: invalid TOML: "1979-05-27T:" is not a valid value; text needs quotes"#),
    ])
  func errors(text: String, message: String) { #expect(problem(text) == "my.toml:" + message) }

  @Test("valid TOML is accepted, even if a line of a string looks like a broken header") func validTOML() {
    #expect(problem("summary = \"\"\"\n[ not a header\n\"\"\"\n[ colors ]\n[\"roles\"]") == nil)
    #expect(problem("name = \"[}\" # [}\nsummary = '''it's [}'''") == nil)
  }

  @Test("a colour that no role uses and a missing inherits get a warning") func warnings() throws {
    func warnings(_ text: String) throws -> [String] { try ThemeLibrary.load(text, file: "my.toml").warnings.map(\.description) }
    #expect(
      try warnings("inherits = \"dark\"\n[colors]\nslef = \"#FF8800\"") == [
        #"my.toml:3: no role uses the colour "slef"; did you mean "self"?"#
      ])
    #expect(try warnings("[colors]\nself = \"#FF8800\"").map { $0.contains("monochrome; add inherits") } == [true])
    #expect(try warnings("inherits = \"Dark\"\n[colors]\nself = \"#FF8800\"") == [])
    for name in ThemeLibrary.builtInNames { #expect(try ThemeLibrary { _ in nil }.load(named: name.uppercased()).warnings == []) }
  }

  @Test("unreadable files")
  func files() throws {
    let directory = FileManager.default.temporaryDirectory.appendingPathComponent("fastraft-themes-\(UUID().uuidString)")
    try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: directory) }
    let library = ThemeLibrary { _ in nil }
    func problem(_ name: String) -> String? {
      do {
        _ = try library.theme(named: name)
        return nil
      } catch { return error.description }
    }
    let missing = directory.appendingPathComponent("missing.toml").path
    #expect(
      problem(missing) == "\(missing): no such file; expected a theme in TOML, or a theme's name")
    #expect(problem(directory.path) == "\(directory.path): is a directory; expected a theme in TOML")
    let binary = directory.appendingPathComponent("binary.toml")
    try Data([0x6E, 0, 0xFF]).write(to: binary)
    #expect(problem(binary.path) == "\(binary.path): not a text file (if it is one, save it as UTF-8); expected a theme in TOML")
    #expect(problem("/dev/zero") == "/dev/zero: is larger than 1 MiB; expected a theme in TOML")
    #expect(problem("solarized") == "unknown theme \"solarized\"; expected one of colorblind, dark, high-contrast, light, mono")
  }
}
