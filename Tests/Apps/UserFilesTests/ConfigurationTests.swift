import Testing
import UserFiles

@Suite("The configuration file") struct ConfigurationTests {
  private func problem(_ text: String) -> String {
    do {
      _ = try Configuration.read(text, file: "config.toml")
      return "none"
    } catch { return error.description }
  }

  @Test("settings are read, and missing ones stay nil")
  func values() throws {
    let configuration = try Configuration.read(
      """
      theme = "light"
      mouse = true
      nodes = 3

      [keys]
      forward = ["n", "Right"]
      """, file: "config.toml")
    #expect(configuration.theme == "light")
    #expect(configuration.mouse == true)
    #expect(configuration.nodes == 3)
    #expect(configuration.seed == nil)
    #expect(configuration.bindings == [Configuration.Binding(action: "forward", keys: ["n", "Right"])])
  }

  @Test("Each error is one line with the file, the line and the accepted values")
  func mistakes() {
    #expect(problem("nodes = 12") == "config.toml:1: nodes is 12; expected an integer from 1 to 9")
    #expect(problem("nodes = -1") == "config.toml:1: nodes is -1; expected an integer from 1 to 9")
    #expect(problem("theme = 4") == "config.toml:1: theme is an integer; expected a string")
    #expect(problem("\nmouse = \"yes\"") == "config.toml:2: mouse is a string; expected true or false")
    #expect(problem("[keys]\nforward = 1") == "config.toml:2: keys.forward is an integer; expected a list of keys")
    #expect(
      problem("speed = 3")
        == "config.toml:1: unknown key \"speed\"; did you mean \"seed\"?")
    #expect(problem("theme = ").hasPrefix("config.toml:1: invalid TOML"))
  }

  @Test("Curly quotes, a byte order mark and other word processor artifacts don't change the settings") func pasted() throws {
    let pasted = try Configuration.read("\u{FEFF}Theme\u{A0}= “light”\rMouse = True\r[Keys]\rundo = ‘J’\r", file: "c")
    #expect(pasted.theme == "light" && pasted.mouse == true && pasted.bindings == [Configuration.Binding(action: "undo", keys: ["J"])])
  }

  @Test("The path follows the XDG convention")
  func path() {
    #expect(Configuration.path { ["XDG_CONFIG_HOME": "/x"][$0] } == "/x/fastraft/config.toml")
    #expect(Configuration.path { ["HOME": "/home/a"][$0] } == "/home/a/.config/fastraft/config.toml")
    #expect(Configuration.path { _ in nil } == nil)
  }
}
