import Explanations
import Raft
import Runs
import Simulation
import TestRuns
import TestSupport
import Testing

@Suite("Saved sessions") struct SavedSessionTests {
  @Test("A saved random session replays to the same state, text and event log") func replays() throws {
    var eventCount = 0
    var performed: [String: Int] = [:]
    for seed in 1...Seeds.count(usual: 40, sample: 20) {
      var session = RandomSession(seed: seed)
      for _ in 0..<25 { session.go() }
      session.askWhatIf()
      let run = session.run
      let saved = run.journalText(title: "Seed \(seed)")
      var runner = ScenarioRunner(scenario: try Scenario.parse(saved, file: "saved", rules: .current), file: "saved")
      let outcome = runner.runToEnd()
      for (verb, count) in session.verbs { performed[verb, default: 0] += count }
      var end = run
      end.seek(to: run.eventCount)
      // A wiped disk can cause a violation, which stops the replay.
      if let violation = end.cluster.violations.first {
        #expect(runner.run.eventCount == violation.event, "seed \(seed)")
        continue
      }
      guard case .passed = outcome else {
        Issue.record("seed \(seed) does not replay:\n\(saved)")
        return
      }
      #expect(runner.run.stateDigest() == end.stateDigest(), "seed \(seed)")
      #expect(runner.run.journalText(title: "Seed \(seed)") == saved, "seed \(seed)")
      #expect(try Run.passing(run.sessionText()).stateDigest() == end.stateDigest(), "seed \(seed)")
      if session.wasAlwaysPossible {
        #expect(Self.lines(of: runner.run) == Self.lines(of: end), "seed \(seed)")
      }
      eventCount += end.eventCount
    }
    #expect(eventCount > 1000)
    // Users never type the `recorded` command. Other tests cover saving a run that was loaded from recordings, a watch, and founders.
    for verb in Verbs.all where !["expect", "recorded", "watch", "bootstrap"].contains(verb.name) {
      #expect(performed[verb.name, default: 0] > 0, "no session used \(verb.name)")
    }
  }

  private static func lines(of run: Run) -> [String] {
    run.eventCount == 0 ? [] : run.lines(of: 1...run.eventCount).map { "\($0.label) \($0.node ?? 0) \($0.text)" }
  }
}

/// Types random commands, and sometimes rewinds and continues from an earlier event.
private struct RandomSession {
  private(set) var run: Run
  /// The number of times that each command succeeded, by name.
  private(set) var verbs: [String: Int] = [:]
  private let randomness: Randomness
  private var ordinal: UInt64 = 0

  init(seed: UInt64) {
    randomness = Randomness(seed: seed)
    var settings = RandomInputs.settings(seed: seed)
    settings.hasSlowDisks = seed % 5 == 1
    run = Run(settings: settings)
    perform("campaign 1")
    perform("settle")
  }

  /// Whether every recorded event had an effect.
  var wasAlwaysPossible: Bool {
    (0..<run.eventCount).allSatisfy { event in
      if case .impossible? = run.record(of: event + 1)?.facts.first { false } else { true }
    }
  }

  private mutating func draw(_ bound: Int) -> Int {
    ordinal += 1
    return Int(randomness.draw(.action, subject: 9, ordinal: ordinal, below: UInt64(bound)))
  }

  private mutating func perform(_ line: String) {
    do {
      try run.perform(line: line)
      verbs[String(line.prefix { $0 != " " }), default: 0] += 1
    } catch {
      // Commands that are impossible in this state have no effect.
    }
  }

  mutating func askWhatIf() {
    perform("slow \(node()) \(1 + draw(200))")
    perform("wait \(draw(150))")
    perform("load 3 every 20")
  }

  mutating func go() {
    if draw(12) == 0 { run.seek(to: draw(run.eventCount + 1)) }
    if draw(16) == 0 { run.checkout(draw(run.branches.count)) }
    if draw(10) == 0 { for line in sequence() { perform(line) } }
    if let cut = run.cluster.network.cutLinks.first, draw(4) == 0 { perform("reconnect \(cut.from)>\(cut.to)") }
    perform(line())
  }

  private mutating func node() -> Int { 1 + draw(5) }

  /// Returns one of several command sequences at random. The commands in a sequence succeed only in that order, which would rarely occur if
  /// commands were chosen one at a time.
  private mutating func sequence() -> [String] {
    let node = node()
    switch draw(4) {
    case 0: return ["joint add \(node) remove \(self.node()) explicit", "settle", "leave"]
    case 1: return ["apply \(node) off", "settle", "apply \(node) on"]
    case 2: return ["crash \(node)", "wipe \(node)", "restart \(node)"]
    default: return ["backup \(node)", "crash \(node)", "rollback \(node)", "restart \(node)"]
    }
  }

  private mutating func message() -> String {
    switch draw(4) {
    case 0: return "all"
    case 1: return "all from \(node())"
    case 2: return ["all MsgApp", "all MsgFastVote", "all but MsgFastProp", "MsgHeartbeat"][draw(4)]
    default:
      let messages = run.cluster.network.messages
      return messages.isEmpty ? "all" : "\(messages[draw(messages.count)].number)"
    }
  }

  private mutating func line() -> String {
    switch draw(40) {
    case 0...3: return "propose \(node()) \"v \(ordinal)\""
    case 4: return "put \(node()) k\(draw(3)) v\(ordinal)"
    case 5: return "read \(node()) k\(draw(3))"
    case 6: return "contend 1 a\(ordinal) 2 b\(ordinal)"
    case 7...8: return "deliver \(message())"
    case 9: return "drop \(message())"
    case 10: return "duplicate \(message())"
    case 11: return "hold \(message())"
    case 12: return "release all"
    case 13: return "reorder \(message()) \(draw(2) == 0 ? "first" : "last")"
    case 14: return "delay \(message()) by \(1 + draw(300))"
    case 15: return "crash \(node())" + ["", " before write", " after write"][draw(3)]
    case 16: return "restart all"
    case 17: return "cut \(node())>\(node())"
    case 18: return ["heal", "reconnect 1 2", "partition 1 2 | 3", "isolate \(node())", "reconnect \(node())>\(node())"][draw(5)]
    case 19: return "campaign \(node())"
    case 20: return "transfer \(node())"
    case 21: return "forget-leader \(node())"
    case 22: return draw(2) == 0 ? "tick \(1 + draw(3))" : "tick at \(node())"
    case 23: return draw(2) == 0 ? "step \(1 + draw(9))" : "step 3 at \(node())"
    case 24: return "play \(1 + draw(20))"
    case 25: return "fast \(draw(2) == 0 ? "on" : "off")"
    case 26: return draw(2) == 0 ? "snapshot \(node())" : "compact \(node())"
    case 27: return ["add \(node() + 1)", "remove \(node())", "learner \(node() + 2)"][draw(3)]
    case 28: return "joint add \(node() + 1) remove \(node()) \(["auto", "implicit", "explicit"][draw(3)])"
    case 29: return ["leave", "apply \(1 + ordinal % 5) off", "apply \(1 + ordinal % 5) on"][Int(ordinal % 3)]
    case 30: return "persist \(node())"
    case 31: return "\(draw(3) == 0 ? "unblock" : "block") \(node())>\(node()) \(["MsgApp", "MsgVote"][draw(2)])"
    case 32: return draw(2) == 0 ? "stall \(node()) on" : "lie \(node())"
    case 33: return "backup \(node())"
    case 34: return "wipe \(run.cluster.nodes.first { !$0.isAlive }?.id ?? 1)"
    case 35: return "loss \(node())>\(node()) \(draw(60))"
    case 36: return "latency \(node())-\(node()) \(draw(200))"
    case 37: return "clock \(node()) \(50 + draw(150))"
    case 38: return "configure \(node()) \(["prevote=on", "checkquorum=off", "inflight=2", "uncommitted=100"][draw(4)])"
    default: return "settle"
    }
  }
}
