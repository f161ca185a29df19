import Foundation
import TerminalUI
import Testing
import UserFiles

@Suite("User themes")
struct ThemeLibraryTests {
  /// Runs `body` with a temporary configuration directory that contains `themes`.
  private func withThemes(_ themes: [String: String], _ body: (ThemeLibrary, String) throws -> Void) throws {
    let root = FileManager.default.temporaryDirectory.appendingPathComponent("fastraft-library-\(UUID().uuidString)")
    defer { try? FileManager.default.removeItem(at: root) }
    let directory = root.appendingPathComponent("fastraft/themes")
    try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
    for (name, text) in themes { try text.write(to: directory.appendingPathComponent("\(name).toml"), atomically: true, encoding: .utf8) }
    try body(ThemeLibrary { $0 == "XDG_CONFIG_HOME" ? root.path : nil }, directory.path)
  }

  @Test("User themes are found by name, are listed, and override built-in themes")
  func found() throws {
    try withThemes(["mine": "summary = \"my own\"", "dark": "summary = \"my dark\""]) { library, directory in
      #expect(library.names == ["colorblind", "dark", "high-contrast", "light", "mine", "mono"])
      let mine = try library.theme(named: "mine")
      #expect(mine.name == "mine" && mine.summary == "my own")
      #expect(try library.theme(named: "dark").summary == "my dark")
      let error = #expect(throws: UserFileError.self) { try library.theme(named: "your") }
      #expect(
        error?.description
          == "unknown theme \"your\"; expected one of colorblind, dark, high-contrast, light, mine, mono, or a file in \(directory)"
      )
    }
  }

  @Test("A theme can inherit from a built-in theme and change one colour")
  func inheriting() throws {
    let theme = try ThemeLibrary.read(
      "inherits = \"dark\"\n[colors]\nself = \"#FF00FF\"\n[roles]\ntitle = { color = \"leader\" }", file: "my.toml")
    let dark = try ThemeLibrary { _ in nil }.theme(named: "dark")
    #expect(theme[.selfApproved].foreground == ThemeColor(RGB(hex: "#FF00FF")!))
    #expect(theme[.leaderApproved] == dark[.leaderApproved])
    #expect(theme[.title] == RoleStyle(foreground: dark[.leaderApproved].foreground))
  }

  @Test("Undefined roles fall back to the mono theme")
  func undefinedRoles() throws {
    let theme = try ThemeLibrary.read(
      "[colors]\nx = \"#123456\"\n[roles]\ntext = { color = \"x\", monochrome = [\"dim\"] }", file: "my.toml")
    let mono = try ThemeLibrary { _ in nil }.theme(named: "mono")
    #expect(theme[.title] == mono[.title])
    #expect(theme[.text].monochromeAttributes == .dim && theme[.text].attributes == [])
  }

  @Test("Themes are loaded from the home directory unless XDG_CONFIG_HOME is set")
  func directories() {
    #expect(ThemeLibrary { $0 == "HOME" ? "/home/ada" : nil }.userDirectory == "/home/ada/.config/fastraft/themes")
    #expect(ThemeLibrary { ["HOME": "/home/ada", "XDG_CONFIG_HOME": "/etc/ada"][$0] }.userDirectory == "/etc/ada/fastraft/themes")
    #expect(ThemeLibrary { ["HOME": "/home/ada", "XDG_CONFIG_HOME": "relative"][$0] }.userDirectory == "/home/ada/.config/fastraft/themes")
    #expect(ThemeLibrary { _ in nil }.userDirectory == nil)
  }
}
