import TestSupport
import Testing

@Suite("Each command's options fit it") struct OptionNameTests {
  @Test(arguments: [("export", "--mouse"), ("export", "--color"), ("explore", "--timed-leases")])
  func helpOmitsWhatIsRefused(command: String, option: String) throws {
    let help = try Fastraft.run([command, "--help"]).output
    #expect(help.contains("--help"))
    #expect(!help.contains(option))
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
