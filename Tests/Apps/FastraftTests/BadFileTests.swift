import Foundation
import TestSupport
import Testing

@Suite("An unusable file gets a one-line error with its name, the problem and what is accepted")
struct BadFileTests {
  private let files: TemporaryFiles
  private let expected = "expected a scenario file or the name of a built-in scenario (fastraft run --list)"

  init() throws { files = try TemporaryFiles() }

  /// Expects the same error for a bad scenario file from the interactive screen, `--plain` and `run`.
  private func check(_ file: String, _ line: String) throws {
    for arguments in [[file], ["--plain", file], ["run", file]] {
      let result = try Fastraft.run(arguments, in: files.directory)
      #expect(result.errors == "fastraft: \(line)\n")
      #expect(result.output == "")
      #expect(result.status == 2)
    }
  }

  @Test("A missing scenario")
  func missing() throws { try check("nowhere.fastraft", "nowhere.fastraft: no such file; \(expected)") }

  @Test("a directory as a scenario")
  func directory() throws {
    try FileManager.default.createDirectory(at: files.file("lessons"), withIntermediateDirectories: true)
    try check("lessons", "lessons: is a directory; \(expected)")
  }

  @Test("a binary file as a scenario")
  func binary() throws {
    try files.write([0x7F, 0x45, 0x4C, 0x46, 2, 1, 1, 0, 0, 0xFF, 0xFE], to: "program")
    try check("program", "program: not a text file (if it is one, save it as UTF-8); \(expected)")
    if Sample.isFull { try check(Fastraft.path, "\(Fastraft.path): not a text file (if it is one, save it as UTF-8); \(expected)") }
  }

  @Test("An endless file as a scenario")
  func endless() throws { try check("/dev/zero", "/dev/zero: not a text file (if it is one, save it as UTF-8); \(expected)") }

  @Test("An unknown command on line 7")
  func command() throws {
    try files.write("# Seven lines\ncluster nodes=3\n\n# elect\ncampaign 1\nsettle\nprupose 2 x\nsettle\n", to: "seven.fastraft")
    for arguments in [["seven.fastraft"], ["--plain", "seven.fastraft"], ["run", "seven.fastraft"]] {
      let result = try Fastraft.run(arguments, in: files.directory)
      #expect(result.errors.hasPrefix("fastraft: seven.fastraft:7: unknown command \"prupose\"; did you mean \"propose\"?"))
      #expect(result.errors.split(separator: "\n", omittingEmptySubsequences: false).count == 2)
      #expect(result.output == "")
      #expect(result.status == 2)
    }
  }

  @Test("A failed expectation is reported with its file and line, and the other files still run")
  func expectation() throws {
    try files.write("campaign 2\nsettle\nexpect leader 3\n", to: "wrong.fastraft")
    let line = "wrong.fastraft:3: expected leader 3, but S2 leads"
    let result = try Fastraft.run(["run", "--quiet", "wrong.fastraft", "fast-commit"], in: files.directory)
    #expect(result.errors == "fastraft: \(line)\n")
    #expect(result.output.hasPrefix("fast-commit: holds; "))
    #expect(result.status == 1)
    let plain = try Fastraft.run(["--plain", "wrong.fastraft"], in: files.directory)
    #expect(plain.errors == "fastraft: \(line)\n")
    #expect(plain.status == 1)
  }

  @Test("a theme that does not exist")
  func missingTheme() throws {
    for arguments in [["--theme", "nope"], ["--plain", "--theme", "nope"]] {
      let result = try Fastraft.run(arguments, environment: ["XDG_CONFIG_HOME": "/nowhere"])
      #expect(
        result.errors == "fastraft: unknown theme \"nope\"; expected one of colorblind, dark, high-contrast, light, mono, "
          + "or a file in /nowhere/fastraft/themes\n")
      #expect(result.output == "")
      #expect(result.status == 2)
    }
  }

  @Test(
    "An invalid theme",
    arguments: [
      ("inherits = \"drak\"\n", ":1: inherits is \"drak\"; did you mean \"dark\"?"),
      (
        "[colors]\n\nself = 7\n",
        ":3: colors.self is an integer; expected \"#RRGGBB\", \"default\" or a table with true, indexed and ansi"
      ),
      ("name = \"x\u{0}\"", ": not a text file (if it is one, save it as UTF-8); expected a theme in TOML"),
    ])
  func malformedTheme(text: String, problem: String) throws {
    try files.write(text, to: "mine.toml")
    let result = try Fastraft.run(["--theme", "./mine.toml"], in: files.directory)
    #expect(result.errors == "fastraft: ./mine.toml\(problem)\n")
    #expect(result.output == "")
    #expect(result.status == 2)
  }
}
