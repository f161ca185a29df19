import TestSupport
import Testing

@Suite("Each command's options fit it") struct OptionNameTests {
  @Test(arguments: [("export", "--mouse"), ("export", "--color"), ("explore", "--timed-leases")])
  func helpOmitsWhatIsRefused(command: String, option: String) throws {
    let help = try Fastraft.run([command, "--help"]).output
    #expect(help.contains("--help"))
    #expect(!help.contains(option))
  }

  @Test(
    arguments: Sample.take(
      1,
      of: [
        (["export", "fast-commit", "--format", "mermaid", "OPTION", "30"], "--first-event"),
        (["validate", "--seeds", "1", "--events", "0", "OPTION", "x"], "--first-seed"),
        (["explore", "--steps", "1", "--quiet", "--markdown", "row", "OPTION", "no-such-scenario"], "--scenario"),
      ]))
  func clearNameMeansFrom(arguments: [String], name: String) throws {
    let old = try Fastraft.run(arguments.map { $0 == "OPTION" ? "--from" : $0 })
    let new = try Fastraft.run(arguments.map { $0 == "OPTION" ? name : $0 })
    #expect(new.output == old.output)
    #expect(new.status == old.status)
    #expect(!new.errors.lowercased().contains("unknown option"))
  }

  @Test func decode() throws {
    let token = try Fastraft.run(["share", "fast-commit"]).output
    #expect(try Fastraft.run(["share", "--decode", token]).output.contains("cluster nodes=5"))
  }

  @Test func screenOpensABuiltInNetwork() throws {
    let result = try Fastraft.run(["--plain", "--network", "regions"])
    #expect(result.errors == "")
    #expect(result.status == 0)
  }
}
