import Runs
import Testing

@Suite("Captions and numbers as people write them") struct CaptionTests {
  /// Each caption as its heading, followed by its paragraphs.
  private func captions(_ body: String) throws -> [[String]] {
    var runner = ScenarioRunner(
      scenario: try Scenario.parse("# A talk\ncampaign 1\nsettle\n\n" + body, file: "t", rules: .current), file: "t")
    runner.runToEnd()
    return try #require(runner.script).cues.compactMap { cue in
      guard case .caption(let caption) = cue.kind else { return nil }
      return [caption.heading] + caption.paragraphs
    }
  }

  @Test(arguments: ["#", "# ", "# ------", "#=====", "########", "# slow 5"]) func aLineWithoutProseDoesNotSplitACaption(line: String)
    throws
  {
    #expect(try captions("\(line)\n# Élection\n\(line)\n# One\n# two.\n\(line)\npropose 2 x") == [["Élection", "One two."]])
  }

  @Test func paragraphsAndItemsKeepTheirLines() throws {
    let found = try captions("# H\n# Costs:\n# - four\n#   votes\n# 2. more\n#\n# End\n# 3 of 5\npropose 2 x")
    #expect(found == [["H", "Costs:", "- four votes", "2. more", "End 3 of 5"]])
  }

  @Test func aDisabledCommandIsNoCaptionButProseIs() throws {
    let found = try captions("# H\nslow 4\n# slow 5\n# show race\npropose 2 x\n# Heal\nheal\n# crash the leader\ncrash 1")
    #expect(found == [["H"], ["Heal"], ["crash the leader"]])
  }

  @Test func everyRoundHasItsCaptions() throws {
    let found = try captions("# A\nrepeat 2\n# B\ntick\nrepeat 2\ntick\n# C\nend\nend\n# D\ntick")
    #expect(found.joined().joined() == "ABCCBCCD")
  }

  @Test(arguments: ["slow 4, 5", "slow S4, 5", "clock 4, 5", "loss 1>2, 3", "latency 1, 4, 5"]) func aListOfNodesIsNoAmount(line: String) {
    let error = #expect(throws: CommandSyntaxError.self) { try Command.parse(line) }
    #expect(error?.description.contains("could mean S") == true)
  }

  @Test(arguments: ["slow 4 ", "latency 1 4 ", "delay 3 by ", "load 5 every "]) func everyCommandReadsATimeAlike(start: String) throws {
    for spelling in ["1,500", "1_500", "1,500ms", "1500 ms", "1.5s", "1.5 s", "1.5sec"] {
      #expect(try Command.parse(start + spelling)?.description == start + "1500")
    }
    for spelling in ["2.5ms", "2.5 ms", "2500us"] { #expect(try Command.parse(start + spelling)?.description == start + "2500us") }
    for spelling in ["1,5", "0,500", "1.500"] { #expect(throws: CommandSyntaxError.self) { try Command.parse(start + spelling) } }
  }

  @Test func settingsReadThousandsToo() throws {
    #expect(
      try ScenarioSettings.parse("cluster seed=1,000 tick=1,000ms", rules: .current)
        == ScenarioSettings.parse("cluster seed=1000 tick=1s", rules: .current))
  }
}
