import Raft
import Runs
import Simulation
import TestSupport
import Testing

@testable import Explanations

@Suite("A why-not answer leads with the cause") struct CauseTests {
  private static let examples: [(cluster: String, lines: String, subject: GoalSubject, phrases: [String])] = [
    ("classic prevote", "crash 1; latency 2-3 1200; play 300", .elect(2), ["takes 1200 ms"]),
    (
      "classic prevote", "latency 1-2 9000; latency 2-3 9000; propose 1 x; play 30", .elect(2), ["S1 and S2 takes 9000 ms"]
    ),
    ("tuned", "block 1>all MsgApp; propose 1 a; play 60", .fastTrack, ["blocks MsgApp", "did not commit fast"]),
    ("tuned", "crash 3; joint add 4 add 5 auto; transfer 3; play 150; restart 3; play 300", .fastTrack, ["is joint", "Run `leave`"]),
    (
      "eager avoid-stalls votes-by-id merge-messages",
      "propose 2 x; drop 2>1 MsgFastProp; deliver 2>1 MsgFastVote; hold 1>2; deliver 2>3; deliver 3>1", .commit(index: 2, content: nil),
      ["lacks the payload", "is held back"]
    ),
    ("classic", "read 2 k; deliver 2>1 MsgReadIndex; read 3 k; reorder 3>1 MsgReadIndex first", .read(1), ["S3: MsgHeartbeat"]),
  ]

  @Test(arguments: examples.indices) func example(number: Int) throws {
    let example = Self.examples[number]
    let run = try Story("nodes=3 " + example.cluster, ("campaign 1; settle; " + example.lines).replacing("; ", with: "\n")).run
    let answer = run.whyNot(example.subject)
    let text = answer.lines.joined(separator: "\n")
    var witness = AnswerWitness()
    #expect(example.phrases.allSatisfy(text.contains), "\(text)")
    #expect(witness.objection(to: answer, in: run) == nil)
  }

  @Test("A fault that does not matter is not blamed") func bystanders() throws {
    let run = try Story("nodes=3 classic", "campaign 1\nsettle\nlatency 2-3 3000\nclock 3 90\nblock 1>all MsgApp\npropose 1 x").run
    let named = run.whyNot(.commit(index: 2, content: nil)).claims.compactMap { $0.namedFault }
    #expect(Set(named) == [.blocked(Link(from: 1, to: 2), .append), .blocked(Link(from: 1, to: 3), .append)])
  }

  /// A request to a healthy cluster, and one fault with the start of the command that would undo it.
  private struct Planting {
    let cluster: String
    let request: String
    let subject: GoalSubject
    let fault: String
    let fixes: [String]

    init(seed: UInt64) {
      var state = seed &* 0x9E37_79B9_7F4A_7C15
      func pick<Choice>(_ choices: [Choice]) -> Choice {
        state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
        return choices[Int(state >> 33) % choices.count]
      }
      let track = pick(["classic", "fast", "tuned"])
      cluster = "nodes=\(pick([2, 3, 3, 4, 5])) seed=\(seed) \(track) slow-disks " + pick(["", "prevote"])
      var requests: [(String, GoalSubject)] = [
        ("propose \(pick([1, 2])) x", .commit(index: 2, content: nil)), ("campaign 2", .elect(2)), ("read \(pick([1, 2])) k", .read(1)),
        ("propose 1 x", .lag(2)),
      ]
      if track != "classic" { requests.append(("propose 2 x", .fastTrack)) }
      (request, subject) = pick(requests)
      let node = pick([1, 2])
      let links = pick(["\(node)>all", "all>\(node)", "1-2", "1>2", "2>1"])
      let kind = pick(["MsgApp", "MsgAppResp", "MsgVote", "MsgVoteResp", "MsgHeartbeat", "MsgProp", "MsgFastProp", "MsgFastVote"])
      (fault, fixes) = pick([
        ("crash \(node)", ["restart \(node)", "is down"]),
        ("crash \(node) before write", ["restart \(node)", "is down"]),
        ("stall \(node) on", ["stall \(node) off"]), ("apply \(node) off", ["apply \(node) on"]), ("cut \(links)", ["`reconnect"]),
        ("isolate \(node)", ["`reconnect"]), ("block \(links) \(kind)", ["`unblock"]), ("loss \(links) \(pick([90, 100]))", ["`loss"]),
        ("latency \(links) \(pick([1500, 4000, 9000]))", ["`latency"]), ("clock \(node) \(pick([10, 1000]))", ["`clock"]),
        ("hold all", ["held"]),
      ])
    }

    func run(hasFault: Bool) throws -> Run {
      let faulty = fault == "hold all" ? [request, "step 2", fault] : [fault, request]
      return try Story(cluster, (["campaign 1", "settle"] + (hasFault ? faulty : [request])).joined(separator: "\n")).run
    }

    /// Plays the run in simulated time, and returns whether the goal happens within the given time.
    func happens(in run: inout Run, milliseconds: UInt64) -> Bool {
      let end = run.cluster.time + milliseconds * 1000
      while run.cluster.time < end {
        run.playForward()
        if subject == .fastTrack ? run.cluster.commits.records.last?.track == .fast : Goal(subject: subject).isDecided(in: run.cluster) {
          return true
        }
      }
      return false
    }
  }

  /// `FASTRAFT_SEEDS=2500` gives over 500 stalls.
  @Test("The answer names a planted fault in 95% of the stalls that it causes") func planted() throws {
    var stallCount = 0
    var misses: [String] = []
    for seed in Seeds.range(usual: 150, sample: 30) {
      let planting = Planting(seed: seed)
      var healthy = try planting.run(hasFault: false)
      // A crashed node takes no request.
      guard planting.happens(in: &healthy, milliseconds: 500), var run = try? planting.run(hasFault: true) else { continue }
      if planting.happens(in: &run, milliseconds: 500) { continue }
      var later = run
      // One fall-back to the classic track is not a stall.
      if planting.subject == .fastTrack { later.apply(.propose(node: 2, value: "y")) }
      if planting.happens(in: &later, milliseconds: 2500) { continue }
      stallCount += 1
      let text = run.whyNot(planting.subject).lines.joined(separator: "\n")
      if !planting.fixes.contains(where: text.contains) {
        misses.append("\(planting.cluster); \(planting.fault); \(planting.request): \(text)")
      }
    }
    #expect(stallCount > 0 && misses.count * 20 <= stallCount, "\(misses.joined(separator: "\n\n"))")
  }
}
