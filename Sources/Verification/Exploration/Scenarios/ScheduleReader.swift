import Raft
import Runs
import Simulation

/// Converts a scenario to a schedule of macro steps, so that a search can continue from where it ends.
///
/// Each event with a corresponding macro step is converted to that step. Votes and acknowledgements are skipped, because a search delivers
/// them implicitly. At the end, every node must have the same role, term, vote, log and self-approved entries in the simulation and in the
/// model. If the scenario violates a safety property, conversion stops there.
package struct ScheduleReader {
  let file: String
  let bounds: ExplorationBounds
  let names: ContentNames
  var line = 0
  var model: ClusterModel<MacroSteps>
  var state: SystemState
  private(set) var schedule: [ScheduleStep] = []
  /// For each candidate, the voters whose granted votes it has received.
  var grants: [NodeID: [NodeID]] = [:]
  /// Whether the last step violated a safety property.
  private var isBroken = false
  private var run: Run
  /// The first line in which a vote or an acknowledgement was lost. The model has delivered it.
  private var lineOfLostResponse: Int?

  /// Converts the scenario to macro steps. If the scenario causes a violation that macro steps cannot express, returns the line that causes
  /// the violation instead.
  ///
  /// - Parameters:
  ///   - bounds: The bounds of the search that will follow. The node count must match the scenario's.
  ///   - settingsLine: The number of the line that configures the cluster.
  /// - Throws: ``ScheduleReadingError`` for the first line that has no corresponding macro step or exceeds the bounds.
  package static func schedule(
    of scenario: Scenario, mutants: [Mutant], bounds: ExplorationBounds, file: String, settingsLine: Int = 1
  ) throws(ScheduleReadingError) -> ReadSchedule {
    var settings = scenario.settings
    settings.mutants = mutants
    var run = Run(settings: settings)
    var lines: [Int] = []
    for step in scenario.steps where run.cluster.violations.isEmpty {
      do { try run.perform(step.command) } catch {
        throw ScheduleReadingError(file: file, line: step.line, problem: "\(error.message); expected a scenario that passes")
      }
      lines += Array(repeating: step.line, count: run.cursor - lines.count)
    }
    do throws(ScheduleReadingError) {
      if let validationError = validationError(to: settings) {
        throw ScheduleReadingError(file: file, line: settingsLine, problem: validationError)
      }
      return .steps(try steps(of: run, lines, bounds, file))
    } catch {
      guard let violation = run.cluster.violations.first else { throw error }
      return .breaks(line: lines[violation.event - 1], violation)
    }
  }

  /// Returns the steps up to and including the first violation.
  private static func steps(
    of run: Run, _ lines: [Int], _ bounds: ExplorationBounds, _ file: String
  ) throws(ScheduleReadingError) -> [ScheduleStep] {
    var reader = ScheduleReader(run, bounds, file)
    for line in lines {
      try reader.readEvent(line)
      if reader.isBroken { return reader.schedule }
    }
    if let violation = run.cluster.violations.first {
      throw reader.failure("\(violation); expected a violation that the search's model can reproduce")
    }
    try reader.compare()
    return reader.schedule
  }

  private static func validationError(to settings: ClusterSettings) -> String? {
    if !settings.given.isEmpty { return "this search cannot start from a given state; use fastraft onward" }
    if settings.options.enabled.contains(where: { !OptionalSettings.repairs[$0] }) {
      return "this search cannot start from a scenario with optional settings; use fastraft onward"
    }
    for mutant in settings.mutants {
      guard let reason = mutant.missingSearchFeature() else { continue }
      return "\(mutant.name) needs \(reason); expected a mutant that a search can expose"
    }
    if !settings.fastPath { return "the cluster uses classic Raft; expected the fast track, which a search from a scenario requires" }
    if settings.preVote { return "the cluster uses pre-vote; expected one without it, since this search does not model pre-vote" }
    if settings.bootstrap { return "the cluster is bootstrapped; expected an empty initial log, which a search requires" }
    if settings.hasSlowDisks { return "the cluster has slow disks; expected synchronous writes, which a search from a scenario requires" }
    if !settings.isApplicationDurable { return "the application is volatile; expected a durable one, which a search requires" }
    return nil
  }

  private init(_ run: Run, _ bounds: ExplorationBounds, _ file: String) {
    self.file = file
    self.bounds = bounds
    names = ContentNames(run)
    var model = ClusterModel<MacroSteps>(
      bounds: bounds, mutants: run.settings.mutants, properties: Set(ExplorationViolation.Property.allCases), triesBothTies: false)
    state = SystemState(startingWith: &model)
    self.model = model
    self.run = run
    self.run.seek(to: 0)
  }

  func failure(_ problem: String) -> ScheduleReadingError { ScheduleReadingError(file: file, line: line, problem: problem) }

  private mutating func readEvent(_ line: Int) throws(ScheduleReadingError) {
    self.line = line
    guard let input = run.input(of: run.cursor + 1) else { return }
    let before = run.cluster
    run.stepForward()
    if lineOfLostResponse == nil && hasLostResponse { lineOfLostResponse = line }
    try read(input, before: before, after: run.cluster)
  }

  private var hasLostResponse: Bool {
    run.record(of: run.cursor)?.facts.contains { fact in
      switch fact {
      case .dropped(let item), .lost(let item, _): run.isImmediateResponse(item.message, bounds.nodeCount)
      default: false
      }
    } == true
  }

  /// Executes a macro step and appends it to the schedule, unless it has no effect.
  mutating func take(_ step: MacroStep) throws(ScheduleReadingError) {
    if let index = step.index, index > bounds.userIndexMax {
      throw failure("\(step) is beyond index \(bounds.userIndexMax); expected --user-indexes of at least \(index)")
    }
    if case .campaign = step, Int(state.termLast) >= bounds.termMax {
      throw failure("\(step) in term \(state.termLast + 1); expected --terms of at least \(state.termLast + 1)")
    }
    guard !isBroken, let next = model.next(after: ScheduleStep(step), from: state) else { return }
    state = next
    schedule.append(ScheduleStep(step))
    isBroken = model.violation != nil
    if isBroken { return }
    for column in 0..<bounds.nodeCount where model.summary(state, column).lastIndex > bounds.indexMax {
      throw failure("\(step) extends a log beyond index \(bounds.indexMax); expected a higher --log")
    }
    if state.crashes > 15 || state.compactions > 15 {
      throw failure("\(step) is the 16th crash or compaction; expected at most 15 of each")
    }
  }

  /// Ends the faults and delivers the outstanding votes and acknowledgements, then checks that every node matches its state in the model.
  private mutating func compare() throws(ScheduleReadingError) {
    run.apply(.heal)
    for node in run.cluster.nodes where !node.isAlive { run.apply(.restart(node.id)) }
    run.deliverPendingResponses(nodeCount: bounds.nodeCount)
    for column in 0..<bounds.nodeCount {
      let id = NodeID(column + 1)
      guard let replica = run.cluster.node(id)?.raft?.replica else {
        throw failure("\(nodeName(id)) cannot restart; expected every node to run at the end")
      }
      let counterpart = model.table.states[Int(state.nodes[column])].raft.replica
      let stands = text(of: replica) { entry in names.value(of: entry).map { "\(entry.index)\(MacroStep.name(ofValue: $0))" } ?? "another" }
      let expected = text(of: counterpart) { Content.name(ofCode: Content.code(of: $0, nodeCount: bounds.nodeCount)) }
      if stands == expected { continue }
      guard let lineOfLostResponse else {
        throw failure("at the end \(nodeName(id)) is \(stands); expected the state that the search's model reaches: \(expected)")
      }
      line = lineOfLostResponse
      throw failure("a vote or an acknowledgement is lost here, but this search delivers them at once; use fastraft onward")
    }
  }

  private func text(of replica: Replica, name: (Entry) -> String) -> String {
    func word(_ entry: Entry) -> String { ContentNames.isNoop(entry) ? "no-op" : name(entry) }
    let log = replica.log.allEntries.map { "\(word($0)) of term \($0.term)" }
    let slots = replica.slots.entries.map(word)
    let vote = replica.vote == noNode ? "no one" : nodeName(replica.vote)
    return "a \(replica.role.word) in term \(replica.term), voted for \(vote), log from index \(replica.log.firstIndex): "
      + "\(log.isEmpty ? "empty" : log.joined(separator: ", ")), slots: \(slots.isEmpty ? "none" : slots.joined(separator: ", "))"
  }
}

extension Role {
  fileprivate var word: String {
    switch self {
    case .follower: "follower"
    case .preCandidate, .candidate: "candidate"
    case .leader: "leader"
    }
  }
}
