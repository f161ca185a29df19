import Foundation
import TestSupport
import Testing

@Suite("The user's configuration")
struct ConfigurationTests {
  private let files: TemporaryFiles

  init() throws {
    files = try TemporaryFiles()
    try FileManager.default.createDirectory(at: files.file("fastraft"), withIntermediateDirectories: true)
  }

  private func run(_ configuration: String, _ arguments: [String] = ["--plain"]) throws -> Invocation.Result {
    try files.write(configuration, to: "fastraft/config.toml")
    return try Fastraft.run(arguments, environment: ["XDG_CONFIG_HOME": files.directory.path])
  }

  @Test("The template from fastraft config is valid with every line uncommented")
  func template() throws {
    let template = try Fastraft.run(["config"])
    #expect(template.errors == "")
    #expect(template.status == 0)
    let lines = template.output.split(separator: "\n").dropFirst(2).map { $0.hasPrefix("# ") ? String($0.dropFirst(2)) : String($0) }
    #expect(lines.count > 40)
    let result = try run(lines.joined(separator: "\n") + "\n")
    #expect(result.errors == "")
    #expect(result.status == 0)
  }

  @Test func plainOutputIsASCIIIfTheFileSaysSo() throws {
    let arguments = ["fast-commit", "--plain"]
    #expect(try !run("", arguments).output.allSatisfy(\.isASCII))
    #expect(try run("ascii = true\n", arguments).output.allSatisfy(\.isASCII))
  }

  @Test("The template has the defaults that the manual states")
  func templateDefaults() throws {
    let manual = try SourceTree.text("Documentation/Reference/Configuration.md")
    let defaults = manual.matches(of: /\n\| `(\w+)` \| [^|\n]+ \| `?("?\w+"?)/)
    #expect(defaults.count == 7)
    let template = try Fastraft.run(["config"]).output
    for row in defaults { #expect(template.contains("\n# \(row.1) = \(row.2)")) }
  }

  @Test("The file sets defaults, which command-line options override")
  func defaults() throws {
    let own = "nodes = 3\nseed = 9\n"
    #expect(try run(own).output == Fastraft.run(["--plain", "--nodes", "3", "--seed", "9"]).output)
    #expect(try run(own, ["--plain", "--nodes", "4"]).output == Fastraft.run(["--plain", "--nodes", "4", "--seed", "9"]).output)
  }

  @Test(
    "An invalid value gets a one-line error",
    arguments: [
      ("nodes = 99\n", ":1: "), ("\ncolor = \"purple\"\n", ":2: "), ("theme = \"nope\"\n", ":1: unknown theme \"nope\"; "),
      ("fish = 1\n", ":1: "), ("color = \"nevr\"", "did you mean \"never\"?"),
    ])
  func problems(text: String, problem: String) throws {
    let result = try run(text)
    #expect(result.errors.split(separator: "\n", omittingEmptySubsequences: false).count == 2)
    #expect(result.errors.hasPrefix("fastraft: "))
    #expect(result.errors.contains(problem), "\(result.errors)")
    #expect(result.output == "")
    #expect(result.status == 2)
  }
}
