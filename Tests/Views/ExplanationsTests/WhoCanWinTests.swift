import Raft
import Runs
import Simulation
import TestSupport
import Testing

@testable import Explanations

/// Tries to make a node the leader with ordinary inputs, and leaves every fault in place.
private struct Campaigner {
  private static let kinds: [MessageKind] = [.preVote, .preVoteResponse, .vote, .voteResponse]
  /// A link that loses half of its messages takes many attempts.
  private static let attemptCountMax = 60

  let candidate: NodeID
  var state: Cluster

  static func canElect(_ candidate: NodeID, in cluster: Cluster) -> Bool {
    var underWay = Campaigner(candidate: candidate, state: cluster)
    if underWay.exchangeVotes() { return true }
    var prepared = Campaigner(candidate: candidate, state: cluster)
    prepared.outwaitLeases()
    // Another node's request can tell the candidate of a membership change.
    return cluster.runningIDs.contains { first in
      var attempt = prepared
      if first != candidate { attempt.hearRequest(of: first) }
      return attempt.campaign()
    }
  }

  private var isLeader: Bool { state.running(candidate)?.role == .leader }

  private mutating func hearRequest(of other: NodeID) {
    state.apply(.campaign(other))
    write()
    for item in state.network.messages {
      let arrives = item.message.to == candidate && state.network.linkStatus(of: item) == .inFlight
      state.apply(arrives ? .deliver(item.number) : .drop(item.number))
    }
    write()
    for item in state.network.messages { state.apply(.drop(item.number)) }
  }

  private mutating func outwaitLeases() {
    for id in state.runningIDs {
      write()
      while state.running(id)?.replica.voteBlockingTicks ?? 0 > 0 && state.running(id)?.role != .leader { state.apply(.tick(id)) }
    }
    write()
    for item in state.network.messages { state.apply(.drop(item.number)) }
  }

  private mutating func campaign() -> Bool {
    let terms = state.nodes.map { Int($0.currentHardState.term.value) }
    let attemptCount = state.network.isImpaired ? Self.attemptCountMax : 3 + (terms.max() ?? 0) - (terms.min() ?? 0)
    for _ in 0..<attemptCount {
      state.apply(.campaign(candidate))
      if exchangeVotes() { return true }
    }
    return false
  }

  /// Grants go first, because a refusal can end the campaign.
  private mutating func exchangeVotes() -> Bool {
    while !isLeader {
      write()
      let own = state.network.messages.filter { item in
        let party = item.message.kind.isResponse ? item.message.to : item.sender
        return Self.kinds.contains(item.message.kind) && party == candidate && state.network.linkStatus(of: item) == .inFlight
      }
      guard let next = own.first(where: { !$0.message.reject }) ?? own.first else { break }
      state.apply(.deliver(next.number))
    }
    return isLeader
  }

  private mutating func write() {
    while let node = state.nodes.first(where: \.isWriting) { state.apply(.persist(node.id)) }
  }
}

/// Reads a sentence such as `S3 and S4 can win, and S1 too if S1 restarts`.
private struct Clause {
  let nodes: [NodeID]
  /// The inputs for each repair. Nil if the sentence does not name them.
  let repairs: [[Input]]?

  static func all(in sentence: String) -> [Clause] {
    let pattern = /((?:S\d(?:, | and )?)+) (?:can win|too)( after other repairs| if .*?(?:restarts?|heals|resumes)(?=,|\.|$))?/
    return sentence.matches(of: pattern).map { match in
      let condition = String(match.2 ?? "")
      return Clause(nodes: nodes(in: match.1), repairs: condition.hasPrefix(" after") ? nil : repairs(in: condition))
    }
  }

  private static func nodes(in text: Substring) -> [NodeID] { text.compactMap(\.wholeNumberValue).map { NodeID($0) } }

  private static func repairs(in condition: String) -> [[Input]] {
    func named(_ pattern: Regex<(Substring, Substring)>) -> [NodeID] { condition.matches(of: pattern).flatMap { nodes(in: $0.1) } }
    var repairs: [[Input]] = named(/if (.*) restart/).map { [.crash($0, .now), .restart($0)] }
    repairs += named(/(S\d)'s disk/).map { [.stallDisk($0, false)] }
    repairs += named(/(S\d)'s application/).map { [.holdApplication($0, false)] }
    return repairs + (condition.contains("the network heals") ? [[.heal]] : [])
  }
}

@Suite("Who can win, against real elections") struct WhoCanWinTests {
  /// `FASTRAFT_SEEDS=300` makes it 3,600 states.
  @Test(arguments: RandomRun.Kind.allCases) func inRandomRuns(kind: RandomRun.Kind) {
    for seed in Seeds.range(usual: 12, sample: 1) { #expect(problems(in: Self.state(kind, seed: seed)) == [], "seed \(seed)") }
  }

  @Test func inTheMiddleOfThings() {
    for seed in Seeds.range(usual: 200, sample: 10) {
      let run = UnsettledRun(seed: seed).run
      #expect(problems(in: run.cluster) == [], "seed \(seed):\n\(run.sessionText(title: ""))")
    }
  }

  @Test func inDemos() throws {
    let lines = [
      "propose 1 x", "propose 2 y", "propose 1 z to 2", "step 2", "step 4", "step 8", "settle", "tick 12", "crash 1", "crash 2", "crash 5",
      "restart 1", "partition 1 2 | 3 4 5", "partition 1 2 3 | 4 5", "isolate 1", "isolate 4", "heal", "campaign 2", "campaign 3",
    ]
    for seed in Seeds.range(usual: 300, sample: 10) {
      var dice = Dice(seed: seed)
      let mode = dice.any(["classic", "fast", "recommended", "classic prevote checkquorum"]) ?? ""
      var run = try Story("nodes=5 " + mode, "campaign 1\nsettle").run
      let typed = (0..<2 + dice.below(6)).compactMap { _ in dice.any(lines) }.filter { (try? run.perform(line: $0)) != nil }
      #expect(problems(in: run.cluster) == [], "\(mode): \(typed.joined(separator: "; "))")
    }
  }

  /// A node learns its configuration from a running node or from a message in flight, has to apply a change that has only just arrived,
  /// or loses its disk's stall in a crash.
  @Test func inRareStates() {
    for seed: UInt64 in [2, 188, 390, 832] { #expect(problems(in: UnsettledRun(seed: seed).run.cluster) == [], "seed \(seed)") }
    for (kind, seed) in [(RandomRun.Kind.limits, UInt64(270)), (.slowDisks, 94)] {
      #expect(problems(in: Self.state(kind, seed: seed)) == [], "seed \(seed)")
    }
  }

  private static func state(_ kind: RandomRun.Kind, seed: UInt64) -> Cluster {
    var random = RandomRun(kind, seed: seed)
    for _ in 0..<25 + seed * 37 % 110 { random.step() }
    return random.run.cluster
  }

  @Test(arguments: [
    ("crash 1; campaign 3; deliver all MsgVote; crash 4; crash 5", "S3 can win, "),
    ("crash 1; block 3>2 MsgPreVote; block 3>4 MsgPreVote", "S2, S3, S4 and S5 can win, "),
    ("partition 1 2 | 3 4 5", "S3, S4 and S5 can win, S2 too if the network heals, and S1 too if S1 restarts and the network heals."),
  ])
  func inKnownStates(lines: String, start: String) throws {
    let cluster = try Story("nodes=5 classic", "campaign 1\nsettle\n" + lines.replacing("; ", with: "\n")).run.cluster
    #expect(problems(in: cluster) == [])
    #expect(ElectionForecast(completing: cluster).answer(at: nil).lead.hasPrefix(start))
  }

  private func problems(in cluster: Cluster) -> [String] {
    let forecast = ElectionForecast(completing: cluster)
    var start = cluster
    for leader in cluster.leaderIDs { start.apply(.crash(leader, .now)) }
    var found = problems(in: forecast.whoCanWin(in: forecast.tables[0]), about: start)
    // The answer also says who can win after the messages that it names have arrived.
    guard let other = forecast.qualifyingTable(at: nil).map({ forecast.tables[$0] }) else {
      return found + surprises(against: forecast.whoCanWin(in: forecast.tables[0]), after: start)
    }
    let arrivals = other.contingency.arrivals
    let needsOnlyDeliveries = other.contingency.script.steps.count == arrivals.count
    guard needsOnlyDeliveries else { return found }
    for item in arrivals { start.apply(.deliver(item.number)) }
    found += problems(in: forecast.whoCanWin(in: other), about: start).map { "after the arrival, " + $0 }
    return found
  }

  /// An answer that depends on no message must also name the nodes that win once the messages have arrived.
  private func surprises(against sentence: String, after start: Cluster) -> [String] {
    var state = start
    for item in start.network.messages where start.network.linkStatus(of: item) == .inFlight { state.apply(.deliver(item.number)) }
    let named = Clause.all(in: sentence).filter { $0.repairs == [] }.flatMap(\.nodes)
    let others = state.runningIDs.filter { !named.contains($0) && Campaigner.canElect($0, in: state) }
    return others.map { "S\($0) wins once the messages have arrived, against: \(sentence)" }
  }

  private func problems(in sentence: String, about start: Cluster) -> [String] {
    let clauses = Clause.all(in: sentence)
    func canElect(_ node: NodeID, after repairs: [[Input]]) -> Bool {
      var state = start
      // A node that is about to crash still writes what it can.
      while let writer = state.nodes.first(where: \.isWriting) { state.apply(.persist(writer.id)) }
      for input in repairs.joined() { state.apply(input) }
      return Campaigner.canElect(node, in: state)
    }
    var problems: [String] = []
    for node in start.nodes.map(\.id) {
      guard let repairs = clauses.first(where: { $0.nodes.contains(node) })?.repairs else {
        if canElect(node, after: []) { problems.append("S\(node) wins as things are") }
        continue
      }
      if !canElect(node, after: repairs) { problems.append("S\(node) does not win") }
      for omitted in repairs where canElect(node, after: repairs.filter { $0 != omitted }) {
        problems.append("S\(node) wins without \(omitted)")
      }
    }
    return problems.map { "\($0), against: \(sentence)" }
  }
}
