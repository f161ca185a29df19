import ClusterViewBuilder
import Explanations
import Narration
import Raft
import Runs
import Simulation
import TestRuns
import TestSupport
import Testing

@Suite("Repeating, skipping and shrinking") struct RevisionTests {
  private func repeated(_ run: Run) -> Run {
    var repeater = ActionRepeater(repeating: run, after: 0, from: Run(settings: run.settings))
    while repeater.advance() != nil {}
    return repeater.run
  }

  @Test func aRepeatedLoadEndsAlike() throws {
    for seed in Seeds.range(usual: 50, sample: 2) {
      let fault = seed % 2 == 0 ? "" : "loss 2>all 20; "
      let spacing = seed % 3 == 0 ? "every 5" : ""
      let run = try Run.opened(seed: seed, isFast: seed % 4 != 0, "\(fault)load 50 \(spacing) with crashes")
      let again = repeated(run)
      #expect(again.results(0..<50) == run.results(0..<50), "seed \(seed)")
      #expect(again.allInputs == run.allInputs, "seed \(seed)")
    }
  }

  @Test(arguments: Sample.take(10, of: BuiltInScenario.all.map { $0.name })) func aScenarioIsRepeatedAndSavedExactly(name: String) throws {
    let run = try Run.passing(try #require(BuiltInScenario.named(name)).text)
    for copy in [repeated(run), try Run.passing(run.sessionText())] {
      #expect(copy.eventCount == run.eventCount)
      #expect(copy.stateDigest() == run.stateDigest())
    }
  }

  @Test func aSavedRunCanBeEdited() throws {
    let text = try Run.opened("propose 2 x; settle; propose 3 y; wait 15; crash 1; wait 3s; propose 4 z; settle").sessionText()
    let commands = text.split(separator: "\n").prefix { !$0.hasPrefix("#") }
    #expect(commands.count == 11)
    let edited = try Run.passing(commands.filter { $0 != "crash 1" }.joined(separator: "\n"))
    #expect(edited.outcomes == ["FAST", "FAST", "FAST"])
  }

  @Test func aSavedFileKeepsItsMeaning() throws {
    let start = "cluster nodes=5 seed=1 fast drop-when-down rules=0.11\ncampaign 1\nwait 125ms\npropose 2 x\ncrash 1\n"
    #expect(try Run.passing(start + "wait 1098ms\nexpect recovered x at 4").eventCount == 64)
    #expect(try Run.passing(start + "settle\npropose 3 y\nsettle\nexpect committed 4 y fast").eventCount == 102)
  }

  @Test func aScriptsWaitsAreSavedAtAnyPlace() throws {
    let text = "# Title\ncampaign 1\nwait 15\nwait 5\n# A caption\nwait 75\nwait 18\npropose 2 x\nwait 19\nwait 4\n".withCurrentRules
    var start = Start(scenario: try Scenario.parse(text, file: "talk", rules: .current), file: "talk")
    let script = try #require(start.script)
    start.run.seek(to: .max)
    try start.run.perform(line: "play 5")
    for event in 0...start.run.eventCount {
      let saved = try script.savedText(of: start.run.moved(to: event), isTalk: false)
      let opened = Start(scenario: try Scenario.parse(saved, file: "saved", rules: .current), file: "saved")
      #expect(opened.run.allInputs == start.run.allInputs)
      #expect(opened.run.cursor == event)
      #expect(opened.script?.cues.map { $0.event } == script.cues.map { $0.event })
    }
  }

  @Test func aSkipSaysWhatChanged() throws {
    let run = try Run.opened("propose 2 x; wait 15; crash 1; campaign 3; settle; restart 1; settle")
    let withoutElection = try run.moved(to: 0).skipping("crash")
    #expect(withoutElection.revision?.summary.hasSuffix("The restart of S1 is now impossible, and left out.") == true)
    let skipped = try Run.opened("propose 2 x; wait 15; crash 1; settle").skipping("crash")
    #expect(skipped.outcomes == ["FAST"])
    #expect(skipped.revision?.summary.hasPrefix("Without the crash of S1, ‘x’ commits fast instead of being recovered.") == true)
  }

  @Test func anUnrelatedReadIsNotBlamed() throws {
    var chanceCount = 0
    for seed in Seeds.range(usual: 20, sample: 3) {
      let summary = try Run.opened(seed: seed, "read 3 k; settle; wait 2s; load 20 every 20").skipping("read").revision?.summary ?? ""
      #expect(!summary.contains("instead of"), "seed \(seed): \(summary)")
      if summary.contains("not with every draw") { chanceCount += 1 }
    }
    #expect(chanceCount > 0)
  }

  @Test func aCrashStillCatchesItsProposal() throws {
    for seed in Seeds.range(usual: 20) {
      let run = try Run.opened(seed: seed, "propose 2 x; settle; propose 3 y; deliver all; crash 1; settle")
      #expect(try run.skipping("propose").outcomes == ["recovered"], "seed \(seed)")
    }
  }

  @Test func aMessageIsMatchedByItsValue() throws {
    var moved = try Run.opened("propose 2 x; settle; propose 2 y; drop 2>3 MsgFastProp; wait 14").skipping("propose")
    try moved.perform(line: "expect slot 3 2 none")
    try moved.perform(line: "expect slot 4 2 y")
    let gone = try Run.opened("propose 2 x; propose 2 y; drop 2>3 MsgFastProp 2").skipping("propose")
    #expect(gone.firstEvent(of: "drop") == 0)
  }

  @Test func laterActionsKeepTheirTimes() throws {
    for seed in Seeds.range(usual: 20, sample: 3) {
      let run = try Run.opened(seed: seed, "load 50 with crashes")
      let times = try run.skipping("crash").cluster.requestHistory.records.map { Int($0.time) }
      let shifts = zip(run.cluster.requestHistory.records, times).map { abs(Int($0.time) - $1) }
      #expect(shifts.count == 50)
      #expect(shifts.allSatisfy { $0 < run.settings.tickMicroseconds }, "seed \(seed)")
    }
  }

  private func hasRecovery(_ run: Run) -> Bool {
    run.outcomes.contains("recovered") || run.cluster.elections.elections.contains { !$0.recoveries.isEmpty }
  }

  @Test func aLoadShrinksToAFewActions() throws {
    var counts: [Int] = []
    for seed in Seeds.range(usual: 50, sample: 3) {
      let run = try Run.opened(seed: seed, "load 50 with crashes")
      let text = try Shrinking(run, words: "recovered", followedEvent: nil).finished().sessionText()
      #expect(text.contains("\nexpect recovered\n"))
      #expect(hasRecovery(try Run.passing(text + "settle")), "seed \(seed)")
      let lines = text.split(separator: "\n").dropFirst().prefix { !$0.hasPrefix("expect") }
      let actions = lines.indices.filter { lines[$0].starts(with: /propose|crash|restart/) }
      counts.append(actions.count)
      for removed in actions {
        var edited = Run(settings: run.settings)
        for position in lines.indices where position != removed { _ = try? edited.perform(line: String(lines[position])) }
        try edited.perform(line: "settle")
        #expect(!hasRecovery(edited), "seed \(seed) does not need \(lines[removed])")
      }
    }
    #expect(counts.sorted()[counts.count / 2] <= 3)
  }

  @Test(arguments: ["break-m4", "break-m8", "break-reads-unconfirmed"]) func shrinkingKeepsTheViolation(name: String) throws {
    let run = try Run.passing(try #require(BuiltInScenario.named(name)).text)
    let shrunk = try Run.passing(try Shrinking(run, words: "", followedEvent: nil).finished().sessionText())
    #expect(shrunk.cluster.violations.contains { $0.checker == run.cluster.violations[0].checker })
  }

  @Test func shrinkingKeepsTheFollowedOutcome() throws {
    let run = try Run.opened("load 50 with crashes")
    let outcomes = run.outcomes
    #expect(Set(outcomes).count >= 4)
    for outcome in Sample.take(1, of: Set(outcomes).sorted()) {
      let request = run.cluster.requestHistory.records[try #require(outcomes.firstIndex(of: outcome))]
      var shrunk = try Shrinking(run, words: "", followedEvent: request.event).finished()
      try shrunk.perform(line: "wait 3s")
      let position = try #require(shrunk.cluster.requestHistory.records.firstIndex { $0.value == request.value })
      #expect(shrunk.outcomes[position] == outcome)
      #expect(shrunk.requestCount <= 5)
    }
  }
}

extension Run {
  fileprivate var outcomes: [String] { results(0..<requestCount).map { $0.word } }

  /// Returns 0 if no event has the verb.
  fileprivate func firstEvent(of verb: String) -> Int { allInputs.firstIndex { $0.verbName == verb }.map { $0 + 1 } ?? 0 }
  fileprivate func skipping(_ verb: String) throws -> Run { try WhatIf(skipping: firstEvent(of: verb), in: self).finished() }
}

extension Reviser {
  fileprivate func finished() throws -> Run {
    var work = self
    while true {
      if let run = try work.advance() { return run }
    }
  }
}
