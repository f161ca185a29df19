import Foundation
import TestSupport
import Testing

@Suite("Files and arguments with common variations and typos") struct OrdinaryInputTests {
  private let files: TemporaryFiles

  init() throws { files = try TemporaryFiles() }

  private func run(_ arguments: String..., input: String = "") throws -> Invocation.Result {
    try Fastraft.run(arguments, input: input, in: files.directory)
  }

  @Test func aLessonFromNotepadOpensWithoutItsSubcommand() throws {
    let text = "\u{FEFF}# T\r\nteaches x\r\npage P\r\n| Raft was published in 2014. etcd calls it MsgApp.\r\n"
    try files.write(text.utf16.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] }, to: "my.lesson")
    let opened = try run("my.lesson", "--plain")
    #expect(opened.status == 0 && opened.errors == "" && opened.output.contains("in 2014. etcd calls it MsgApp."))
    #expect(try run("lesson", "my.lesson", "--html").output.contains("etcd calls it MsgApp."))
    let checked = try run("lesson", "--check", "my.lesson")
    #expect(checked.status == 0 && checked.errors.hasPrefix("fastraft: warning: my.lesson:4: the number 2014"))
    #expect(try run("run", "my.lesson").errors.contains("this is a lesson"))
  }

  @Test func aLessonClaimAboutANearMissGetsAWarning() throws {
    try files.write("# T\nteaches x\npage P\ncampaign 1\nsettle\npropose 2 x\n| {nobody|holders 2 (x)} has it.", to: "l")
    let result = try run("lesson", "--check", "l")
    #expect(result.status == 0 && result.errors.contains("l:7: no command in this file has the value \"(x)\"; did you mean \"x\"?"))
  }

  @Test func namesTranslateKindsButNotValues() throws {
    let plain = try run("--plain", "--classic", "--names", "Paper", input: "propose 2 MsgApp\rsettle\r\n").output
    #expect(plain.contains("‘MsgApp’") && plain.contains("AppendEntriesReply") && !plain.contains("MsgAppResp"))
    try files.write("cluster classic\ncampaign 1\nsettle\npropose 2 MsgApp\nsettle".withCurrentRules, to: "s")
    for format in ["html", "JSONL", "mermaid"] {
      let exported = try run("export", "s", "--format", format, "--names", "paper").output
      #expect(exported.contains("MsgApp") && exported.contains("AppendEntries") && !exported.contains("MsgAppResp"), "\(format)")
    }
  }

  @Test func anExportSaysWhatItLeavesOut() throws {
    try files.write("# Title\ncampaign 1\nsettle\n\n# step 1\n# Off it goes\npropose 2 x\n", to: "s")
    #expect(try run("export", "s", "--format", "html").errors.contains("--present exports s as a talk"))
    let talk = try run("export", "s", "--format", "html", "--present")
    #expect(talk.output.contains("Off it goes"))
    #expect(talk.errors.contains("s:5: the talk leaves out \"step 1\""))
    #expect(try run("export", "s", "--format", "svg", "-o", "slide.png").errors.contains("the export is svg, not png"))
  }

  @Test func typosGetSuggestions() throws {
    for (arguments, meant) in Sample.take(
      4,
      of: [
        (["rnu", "x"], "run"), (["fast-comit"], "fast-commit"), (["run", "contension"], "contention"),
        (["lesson", "figure8x"], "figure-8"),
        (["--plain", "--theme", "ligth"], "light"), (["--color", "nevr"], "never"),
        (["export", "fast-commit", "--format", "Mermad"], "mermaid"), (["export", "x", "--format=svg", "--part=mesages"], "messages"),
        (["--names", "papr"], "paper"), (["soak", "--break", "voteForgoten"], "voteForgotten"), (["explore", "--change", "swp"], "swap"),
        (["soak", "--pass-over", "one-leder"], "one-leader"), (["compare", "--network", "region"], "regions"),
        (["why", "fast-commit", "--not", "comit 2"], "commit"),
      ])
    {
      let result = try Fastraft.run(arguments)
      #expect(result.status != 0 && result.errors.hasSuffix("did you mean \"\(meant)\"?\n"), "\(result.errors)")
    }
  }

  @Test func aMisspeltOptionIsNamedBeforeItsConsequences() throws {
    #expect(try run("export", "fast-commit", "--formt", "html").errors == "fastraft: unknown option '--formt'; did you mean '--format'?\n")
    #expect(try run("lesson", "--lst").errors == "fastraft: unknown option '--lst'; did you mean '--list'?\n")
  }

  @Test func letterCaseDoesNotMatter() throws {
    let clean = try run("export", "fast-commit", "--format", "jsonl").output
    for option in Sample.take(1, of: ["--Format", "—format", "–-format"]) {
      #expect(try run("export", "fast-commit", option, "jsonl").output == clean)
    }
    #expect(try run("compare", "--network", "Far", "--seeds", "1", "--rounds", "1", "--loss", "0").output.contains("far"))
    #expect(try run("why", "fast-commit", "--not", "Elect S2").status == 0)
    #expect(try run("Run", "-q", "Fast-Commit", "--trace", "-", "--trace-form", "FULL").status == 0)
    #expect(try run("--plain", "--color", "NEVER", "--theme", "Dark").status == 0)
  }

  @Test func aPastedTokenOpens() throws {
    let token = String(try run("share", "fast-commit").output.dropLast())
    let clean = try run("share", "--decode", token).output
    #expect(
      try run("share", "--decode", "fastraft \(token)").output == clean && run("share", "--decode", "fastraft", token).output == clean)
    #expect(try run("Look: `fastraft \(token)`.", "--plain").output == run(token, "--plain").output)
  }

  @Test func warningsGoToStandardError() throws {
    try files.write("propose 2 'x'", to: "s")
    try files.write("inherits = 'dark'\n[colors]\nslef = '#FF8800'", to: "t.toml")
    let result = try run("s", "--plain", "--theme", "t.toml")
    #expect(result.status == 0 && result.errors.contains("warning: s:1: ") && result.errors.contains("warning: t.toml:3: "))
  }
}
