import Raft
import Runs
import Simulation
import TestSupport
import Testing

@Suite("The command language") struct CommandTests {
  private let three = NodeSelector.id(3)

  @Test(
    "A command round-trips through parsing and printing",
    arguments: [
      "propose 3 x", "propose leader \"two words\"", "put 3 key value", "read 2 key", "contend 2 x 3 y", "deliver 14",
      "deliver S5>S1 MsgFastVote 7", "deliver S5>S1 MsgFastVote 7 nth 2", "deliver all", "deliver all MsgFastProp",
      "deliver all MsgApp 7 from 1 to 3", "deliver all but MsgApp", "drop all from 2", "duplicate leader>S3", "hold MsgVote to 3",
      "release 7", "reorder 9 first", "reorder S1>S2 MsgApp last", "crash leader", "crash 2 before write", "crash all after write",
      "restart 2", "restart all", "cut 1 2", "cut 1>2", "cut 1>2 3-4", "reconnect 2 3", "partition 1 2 | 3 4 5", "isolate leader", "heal",
      "campaign 2", "transfer 3", "forget-leader 2", "tick", "tick 5", "tick 5 at 2", "tick at 2", "step", "step 3", "play 100", "settle",
      "wait 15ms", "wait 0.25ms", "play until truncated at 3", "expect elected 2",
      "fast on", "fast off", "persist 2", "apply 2 off", "apply leader on", "snapshot 2", "compact 2", "compact 2 to 5", "add 6",
      "remove 3", "learner 6", "joint add 6",
      "joint add 6 remove 2 learner 3 explicit", "joint remove 2 implicit", "leave", "delay 14 by 25", "delay S5>S1 MsgFastVote by 1",
      "delay all MsgApp by 100", "step at 2", "step 3 at leader", "expect committed 7 x",
      "expect not committed 7 x", "expect committed any x at all fast", "expect committed 7 x at 2 classic", "expect leader 2",
      "expect leader none", "expect role 2 pre-candidate", "expect term 2 4", "expect up 2", "expect down 3", "expect slot 3 7 x",
      "expect slot 3 7 none", "expect slot 3 7 \"none\"", "expect log 3 \"[·1]= (a1)\"", "expect applied 3 7", "expect value 3 k v",
      "expect value 3 k none", "expect read 3 k v", "expect delays 2", "expect delays everywhere 3", "expect messages 4 MsgFastProp",
      "expect messages 0 from 4", "expect fast-track open", "expect fast-track closed", "expect violation one-value",
    ])
  func roundTrip(line: String) throws {
    let command = try #require(try Command.parse(line))
    #expect("\(command)" == line)
  }

  @Test("Every verb has help text and rejects bad arguments") func verbs() throws {
    for verb in Verbs.all {
      #expect(verb.usage.hasPrefix(verb.name))
      #expect(!verb.help.isEmpty)
      #expect(throws: CommandSyntaxError.self) { try Command.parse("\(verb.name) ? ? ? ?") }
    }
    #expect(Set(Verbs.all.map(\.name)).count == Verbs.all.count)
  }

  @Test("Comments, blank lines, other spellings of nodes and kinds") func leniency() throws {
    #expect(try Command.parse("") == nil)
    #expect(try Command.parse("   # only a comment") == nil)
    #expect(try Command.parse("  propose S3 x # and why") == .propose(three, "x"))
    #expect(try Command.parse("propose s3 \"a # b\"") == .propose(three, "a # b"))
    #expect(try Command.parse("propose 3 \"\"") == .propose(three, ""))
    let votes = MessagePattern(from: .id(5), to: .id(1), kind: .fastVote)
    #expect(try Command.parse("deliver 5>1 msgfastvote") == .deliver(.one(votes, nth: 1)))
    #expect(try Command.parse("propose 3 x#y") == .propose(three, "x#y"))
    #expect(try Command.parse("joint remove 1 2 add S4").map { "\($0)" } == "joint remove 1 remove 2 add 4")
  }

  @Test("Any value round-trips through printing and parsing") func values() throws {
    let pieces = ["a", " ", "\"", "\\", "#", "\n", "\t", "|", "é", "名", "none", "all", "\r"]
    let randomness = Randomness(seed: 7)
    for ordinal in 0..<500 {
      let count = randomness.draw(.target, ordinal: UInt64(ordinal), below: 6)
      let value = (0..<count).map { pieces[Int(randomness.draw(.target, subject: $0 + 1, ordinal: UInt64(ordinal), below: 13))] }.joined()
      let command = Command.put(three, value, value)
      #expect(try Command.parse("\(command)") == command)
    }
  }

  @Test("An error is one line and says what was expected")
  func errors() {
    expectError("propsoe 3 x", "unknown command \"propsoe\"; did you mean \"propose\"?")
    expectError("propose", "incomplete line; expected a node (1, S1, leader or follower): propose NODE VALUE")
    expectError("propose 1000 x", "unexpected \"1000\"; expected a node (1, S1")
    expectError("propose 3", "incomplete line; expected a value")
    expectError("propose 3 x y", "unexpected \"y\"; expected the end of the line")
    expectError("propose 3 \"x", "unclosed quote; expected a second \"")
    expectError("propose 3 \"\\x\"", "unknown escape in quotes; expected")
    expectError("tick -1", "unexpected \"-1\"; expected a count (1 to 100000)")
    expectError("crash 2 before", "incomplete line; expected write")
    expectError("expect committed x", "unexpected \"x\"; expected an index or any")
    for line in ["expect foo", "play until foo", "expect not foo"] {
      expectError(line, "unexpected \"foo\"; expected an expectation such as committed")
    }
    expectError("expect violation nothing", "unexpected \"nothing\"; expected a safety property (one-leader")
    expectError("deliver all but", "incomplete line; expected the messages to leave out")
    expectError("deliver", "incomplete line; expected a message")
    expectError("fast maybe", "unexpected \"maybe\"; expected on or off")
    expectError("joint", "incomplete line; expected add, remove or learner and a node")
    expectError("joint explicit", "unexpected \"explicit\"; expected add, remove or learner and a node")
    expectError("joint add 4 sometimes", "unexpected \"sometimes\"; expected the end of the line")
    expectError("joint add leader", "unexpected \"leader\"; expected a node by number")
    expectError("delay 14", "incomplete line; expected by and a number of milliseconds")
    expectError("delay 14 by 0", "unexpected \"0\"; expected milliseconds (1 to 100000)")
    expectError("contend 2 x", "incomplete line; expected a second node and value")
  }

  @Test("A setting that is given twice is rejected")
  func duplicateSettings() {
    for (line, name) in [
      ("nodes=3 nodes=4", "nodes"), ("fast fast", "fast"), ("seed=1 prevote seed=1", "seed"), ("break=M4 break=M8", "break"),
    ] {
      do throws(CommandSyntaxError) {
        _ = try ScenarioSettings.parse("cluster \(line)", rules: .current)
        Issue.record("\(line) was accepted")
      } catch {
        #expect(error.description.hasPrefix("\(name) is given twice on one line; expected each setting once"))
      }
    }
  }

  private func expectError(_ line: String, _ start: String, location: SourceLocation = #_sourceLocation) {
    do throws(CommandSyntaxError) {
      let command = try Command.parse(line)
      Issue.record("\(String(describing: command)) was read from \(line)", sourceLocation: location)
    } catch {
      #expect(error.description.hasPrefix(start), sourceLocation: location)
      #expect(!error.description.contains("\n"), sourceLocation: location)
    }
  }
}

@Suite("Scenario files") struct ScenarioFileTests {
  @Test("An invalid command is reported with its file, line and expected input") func invalidLine() {
    let text = "# Title\ncluster nodes=3 seed=1 fast\n\ncampaign 1\nsettle\n\nfrobnicate 3\n"
    do throws(ScenarioError) {
      _ = try Scenario.parse(text, file: "a.fastraft", rules: .current)
      Issue.record("the scenario was accepted")
    } catch {
      #expect(error.description.hasPrefix("a.fastraft:7: unknown command \"frobnicate\"; expected a command such as"))
      #expect(!error.description.contains("\n"))
    }
  }

  @Test(
    "Invalid settings are rejected",
    arguments: [
      "cluster nodes=0", "cluster nodes=99", "cluster nodes=x", "cluster seed=-1", "cluster quick", "cluster speed=3", "cluster nodes",
      "cluster election=2 heartbeat=2", "cluster nodes=3\ncluster nodes=4", "heal\ncluster nodes=4",
    ])
  func badSettings(text: String) {
    #expect(throws: ScenarioError.self) { try Scenario.parse(text, file: "f", rules: .current) }
  }

  @Test("Limits on the cluster line reach every node, and are written back unless they are the defaults")
  func limitsOnTheSettingsLine() throws {
    let line =
      "cluster nodes=3 seed=1 fast message=16 window=1 proposals=2 repeats=3 decide=4 resend=5 backoff=6 inflight=7 inflight-bytes=32 uncommitted=8"
    let scenario = try Scenario.parse(line + "\ncampaign 1\n", file: "f", rules: .current)
    #expect(scenario.settings.line == line.withCurrentRules)
    let config = try #require(Run(settings: scenario.settings).cluster.node(3)?.raft?.replica.config)
    #expect((config.fastWindow, config.fastProposalsMax, config.rules.fastVoteRepeatsMax) == (1, 2, 3))
    #expect((config.rules.fastDecisionTicks, config.rules.fastRetransmitTicks, config.rules.fastBackOffTicksMax) == (4, 5, 6))
    #expect((config.inflightMessagesMax, config.inflightBytesMax, config.uncommittedEntriesSizeMax) == (7, 32, 8))
    #expect(throws: ScenarioError.self) { try Scenario.parse("cluster window=0\n", file: "f", rules: .current) }
    #expect(throws: ScenarioError.self) { try Scenario.parse("cluster inflight=x\n", file: "f", rules: .current) }
    // This limit is too small for even one message.
    #expect(throws: ScenarioError.self) { try Scenario.parse("cluster message=64 inflight-bytes=32\n", file: "f", rules: .current) }
  }

  @Test("Settings round-trip through parsing and printing") func settings() throws {
    let words = "cluster nodes=4 seed=99 classic prevote checkquorum volatile bootstrap"
    let line = "\(words) election=20 heartbeat=2 tick=50ms latency=5500us jitter=0"
    let scenario = try Scenario.parse("\(line)\nsettle\n", file: "f", rules: .current)
    #expect(scenario.text == "\(line) rules=\(Release.current.name)\nsettle\n")
    #expect(scenario.settings.nodeCount == 4)
    #expect(scenario.settings.seed == 99)
    #expect(!scenario.settings.fastPath)
    #expect(scenario.settings.preVote && scenario.settings.checkQuorum && !scenario.settings.isApplicationDurable)
    #expect(scenario.settings.bootstrap)
    #expect(throws: ScenarioError.self) { try Scenario.parse("cluster nodes=3 bootstrap learners=1\n", file: "f", rules: .current) }
  }

  @Test("CRLF and a missing final newline are accepted") func lineEnds() throws {
    let scenario = try Scenario.parse("# T\r\ncluster nodes=3\r\ncampaign 1\r\nsettle", file: "f", rules: .current)
    #expect(scenario.title == "T")
    #expect(scenario.steps.map(\.text) == ["campaign 1", "settle"])
    #expect(scenario.steps.map(\.line) == [3, 4])
  }

  @Test("Binary data is rejected") func binary() {
    let bytes: [UInt8] = [0x7f, 0x45, 0x4c, 0x46, 0, 1, 2, 3, 0xff, 0xfe, 10, 200]
    #expect(throws: ScenarioError.self) { try Scenario.parse(String(decoding: bytes, as: UTF8.self), file: "f", rules: .current) }
  }

  @Test("A failed claim stops the scenario at its line and reports the actual state") func failedClaim() throws {
    let scenario = try Scenario.parse(
      "cluster nodes=3 seed=1 fast\ncampaign 1\nsettle\nexpect leader 2\npropose 1 x\n", file: "f", rules: .current)
    var runner = ScenarioRunner(scenario: scenario, file: "f")
    guard case .failed(let failure) = runner.runToEnd() else {
      Issue.record("it passed")
      return
    }
    #expect(failure.description == "f:4: expected leader 2, but S1 leads")
    #expect(runner.output.last { $0.hasPrefix("> ") } == "> expect leader 2")
  }

  @Test("An impossible command stops the scenario") func impossible() throws {
    for (line, message) in [
      ("deliver 99", "message 99 is not in flight"), ("restart 1", "S1 is already up"),
      ("wipe 1", "S1 is up; crash it first"), ("rollback 1", "S1 is up; crash it first"),
      ("propose 7 x", "there is no S7; there are S1, S2 and S3"),
      ("deliver MsgApp", "no message matches \"MsgApp\"; nothing is in flight"), ("transfer 2", "there is no leader"),
      ("mend 1 2", "those links are not cut"),
      ("cut 1 1", "a node has no link to itself"), ("partition 1 | 1", "S1 is in two groups"),
    ] {
      var runner = ScenarioRunner(scenario: try Scenario.parse("cluster nodes=3\n\(line)", file: "f", rules: .current), file: "f")
      guard case .failed(let failure) = runner.runToEnd() else {
        Issue.record("\(line) passed")
        continue
      }
      #expect(failure.description == "f:2: \(message)")
      #expect(runner.run.cursor == 0)
    }
  }
}
