import Runs
import Simulation
import StateSearch
import TestSupport
import Testing
import Trials

@Suite("Searching from any state of a cluster")
struct OnwardTests {
  /// Runs a built-in scenario and stops `count` events before its first violation. The scenario's mutants are enabled only if `isBroken`
  /// is true.
  private func run(_ name: String, eventsBefore count: Int, isBroken: Bool = true) throws -> Run {
    let builtIn = try #require(BuiltInScenario.named(name))
    let scenario = try Scenario.parse(builtIn.text, file: name, rules: .current)
    var run = Run(settings: scenario.settings)
    for step in scenario.steps { _ = try? run.perform(step.command) }
    let event = try #require(run.cluster.violations.first?.event)
    var settings = scenario.settings
    if !isBroken { settings.mutants = [] }
    var result = Run(settings: settings)
    for number in 1...(event - count) { result.apply(try #require(run.input(of: number))) }
    #expect(result.cluster.violations.isEmpty)
    return result
  }

  private func bounds(steps: Int) -> OnwardBounds {
    var bounds = OnwardBounds()
    bounds.stepsMax = steps
    bounds.crashesMax = 0
    bounds.proposalsMax = 0
    return bounds
  }

  @Test(
    "Starting shortly before a violation finds a shortest counterexample, which replays",
    arguments: Sample.take(2, of: ["break-m1", "break-m2", "break-m6", "break-m8", "break-m9", "break-m12", "break-m15"]))
  func findsWhatIsNear(name: String) throws {
    var run = try run(name, eventsBefore: 3)
    var search = OnwardSearch(from: run, bounds: bounds(steps: 3))
    while search.search(transitions: 1_000) {}
    let found = try #require(search.report.counterexample)
    #expect(found.steps.count <= 3)
    for input in found.inputs {
      #expect(run.cluster.violations.isEmpty)
      run.apply(input)
    }
    #expect(run.cluster.violations.first?.checker == found.violation.checker)
  }

  @Test(
    "With the rule enabled, the same search is exhausted without a violation",
    arguments: Sample.take(1, of: ["break-m8b", "break-m9", "break-m14"]))
  func findsNothingWithTheRule(name: String) throws {
    var search = OnwardSearch(from: try run(name, eventsBefore: 3, isBroken: false), bounds: bounds(steps: 3))
    while search.search(transitions: 1_000) {}
    #expect(search.report.counterexample == nil)
    #expect(search.report.isExhausted)
    #expect(search.report.depth == 3 && search.report.states > 50)
  }

  @Test("With slow disks and crashes at any time, no violation is found", arguments: ["break-m26", "break-m26-fast"])
  func findsNothingAtSlowDisks(name: String) throws {
    let builtIn = try #require(BuiltInScenario.named(name))
    let scenario = try Scenario.parse(builtIn.text, file: name, rules: .current)
    var settings = scenario.settings
    settings.mutants = []
    var run = Run(settings: settings)
    // Run the scenario up to the candidate's crash.
    for step in scenario.steps.prefix(while: { !"\($0.command)".hasPrefix("crash") }) { _ = try? run.perform(step.command) }
    #expect(run.cluster.nodes.contains { !$0.waitingWrites.isEmpty })
    var bounds = bounds(steps: 4)
    bounds.crashesMax = 1
    var search = OnwardSearch(from: run, bounds: bounds)
    while search.search(transitions: 1_000, statesMax: 1_200) {}
    #expect(search.report.counterexample == nil)
    for kind in [OnwardChoice.Kind.persist, .crash, .campaign] { #expect(search.report.stepsByKind[kind.rawValue] > 0, "\(kind)") }
  }

  @Test("Running the search incrementally gives the same result")
  func slicesDoNotMatter() throws {
    let run = try run("break-m6", eventsBefore: 3)
    var whole = OnwardSearch(from: run, bounds: bounds(steps: 3))
    while whole.search(transitions: .max / 2, statesMax: 400) {}
    var sliced = OnwardSearch(from: run, bounds: bounds(steps: 3))
    while sliced.search(transitions: 1, statesMax: 400) {}
    #expect(whole.report == sliced.report)
  }

  /// A cluster in which the leader's heartbeats to S2 and S3 are in flight.
  private func heartbeatsInFlight() throws -> Run {
    var run = Run(settings: ClusterSettings(nodeCount: 3))
    for line in ["campaign 1", "settle", "tick at 1"] { _ = try run.perform(line: line) }
    #expect(run.cluster.network.messages.count == 2)
    return run
  }

  private func waiting() -> OnwardBounds {
    var bounds = bounds(steps: 5)
    bounds.termsMax = 0
    return bounds
  }

  @Test("Two messages that arrive in either order lead to one state")
  func deliveryOrdersConverge() throws {
    var search = OnwardSearch(from: try heartbeatsInFlight(), bounds: waiting())
    while search.search(transitions: 1_000) {}
    // Each of the two heartbeats is either still in flight or delivered along with its response, which gives four states.
    #expect(search.report.isExhausted)
    #expect(search.report.states == 4 && search.report.transitions == 4)
    #expect(search.report.coverage == "deliver 3")
  }

  @Test("Cut links, held messages and crashed nodes stay that way", arguments: ["cut 1 2", "hold S1>S2 MsgHeartbeat", "crash 2"])
  func faultsPersist(line: String) throws {
    var run = try heartbeatsInFlight()
    _ = try run.perform(line: line)
    var search = OnwardSearch(from: run, bounds: waiting())
    while search.search(transitions: 1_000) {}
    #expect(search.report.states == 2 && search.report.isExhausted)
  }

  @Test("Proposals, crashes and heartbeats are tried as often as the bounds allow")
  func boundsAreUsedUp() throws {
    var run = Run(settings: ClusterSettings(nodeCount: 3))
    _ = try run.perform(line: "campaign 1")
    _ = try run.perform(line: "settle")
    var bounds = OnwardBounds()
    bounds.stepsMax = 2
    bounds.heartbeatsMax = 1
    var search = OnwardSearch(from: run, bounds: bounds)
    while search.search(transitions: 1_000) {}
    for word in ["deliver", "campaign", "propose", "crash", "heartbeat"] { #expect(search.report.coverage.contains(word)) }
    #expect(search.report.counterexample == nil && search.report.isExhausted)
  }

  @Test("Without R16, a stale read is found one heartbeat later", arguments: [true, false])
  func reads(isBroken: Bool) throws {
    var bounds = bounds(steps: 3)
    bounds.termsMax = 0
    bounds.readsMax = 1
    var search = OnwardSearch(from: try run("break-m23", eventsBefore: 5, isBroken: isBroken), bounds: bounds)
    while search.search(transitions: 1_000) {}
    #expect(search.report.counterexample?.violation.checker == (isBroken ? "linearizable" : nil))
    #expect(search.report.coverage.contains("read"))
  }

  @Test("Members are added, removed and swapped, also through joint configurations")
  func members() throws {
    var settings = ClusterSettings(nodeCount: 3)
    settings.learnerCount = 1
    var run = Run(settings: settings)
    for line in ["campaign 1", "settle"] { _ = try run.perform(line: line) }
    var bounds = bounds(steps: 1)
    (bounds.termsMax, bounds.changesMax) = (0, 2)
    var search = OnwardSearch(from: run, bounds: bounds)
    while search.search(transitions: 1_000) {}
    // Expect the initial state, one state for adding S4, three for removing a voter, and three for replacing a voter with S4.
    #expect(search.report.states == 1 + 1 + 3 + 3 && search.report.isExhausted)
    for line in ["joint add 4 remove 2 explicit", "settle"] { _ = try run.perform(line: line) }
    search = OnwardSearch(from: run, bounds: bounds)
    while search.search(transitions: 1_000) {}
    #expect(search.report.states == 2 && search.report.coverage == "change 1")
  }

  @Test("Slow disks complete their writes at any time")
  func slowDisks() throws {
    var settings = ClusterSettings(nodeCount: 3)
    settings.hasSlowDisks = true
    var run = Run(settings: settings)
    _ = try run.perform(line: "campaign 1")
    var search = OnwardSearch(from: run, bounds: bounds(steps: 3))
    while search.search(transitions: 1_000) {}
    #expect(search.report.coverage.contains("persist"))
    #expect(search.report.counterexample == nil && search.report.isExhausted)
  }

  @Test("The order of pending writes distinguishes states, since a crash loses the later one")
  func orderOfWaitingWrites() throws {
    var settings = ClusterSettings(nodeCount: 3)
    settings.hasSlowDisks = true
    var run = Run(settings: settings)
    let lines = ["campaign 1", "settle", "propose 2 a", "propose 2 b", "hold all", "release all from 2 to 3"]
    for line in lines { _ = try run.perform(line: line) }
    var bounds = bounds(steps: 2)
    bounds.termsMax = 0
    var search = OnwardSearch(from: run, bounds: bounds)
    while search.search(transitions: 1_000) {}
    // There are three possible first steps: deliver `a`, deliver `b`, or persist S2's first write. After a delivery, the next step is the
    // other delivery or a write on S2 or S3. After S2's first write, the next step is either delivery or S2's second write.
    #expect(search.report.isExhausted)
    #expect(search.report.states == 1 + 3 + 7)
  }

  @Test("Bounds that are out of range are rejected by name")
  func invalidBounds() {
    var bounds = OnwardBounds()
    bounds.stepsMax = 0
    #expect(bounds.validationError == "steps=0: expected a number from 1 to 64")
    bounds.stepsMax = 3
    bounds.crashesMax = 99
    #expect(bounds.validationError == "crashes=99: expected a number from 0 to 15")
  }
}
