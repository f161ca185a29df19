import Raft
import Simulation
import TextFormats

/// Runs a command that can take seconds on a copy of a run, a piece at a time.
package struct LongCommand: Sendable {
  /// This many events take a few tens of milliseconds.
  package static let eventsPerPiece: Int = 2000
  /// A load of up to this many requests is over at once.
  private static let instantRequestCountMax: Int = 100
  private static let ticksPerPiece: UInt64 = 100
  /// Every event scans the waiting messages, and this many take as long as the event itself.
  private static let messagesPerEvent: Int = 100

  private indirect enum Work: Sendable {
    case load
    /// Shorter commands that add up to the long one.
    case commands([Command])
    case ticks([Input], waitingCountMax: Int)
    case steps(count: Int, at: NodeID)
    case search(Expectation, count: Int)
  }

  package let command: Command
  package private(set) var run: Run
  /// Nil while the command is running.
  package private(set) var outcome: Result<PerformResult, CommandFailure>?
  private let start: Int
  private var generator: LoadGenerator?
  private let work: Work
  /// How many of the shorter commands have run.
  private var doneCount: Int = 0

  /// Returns nil for a command that is over at once.
  package init?(_ command: Command, in run: Run) throws(CommandFailure) {
    self.command = command
    self.run = run
    start = run.cursor
    if case .load(let plan)? = command.request, plan.requestCount > Self.instantRequestCountMax {
      generator = try LoadGenerator(plan, in: run)
      work = .load
    } else if let work = try Self.work(of: command, in: run) {
      self.work = work
    } else {
      return nil
    }
  }

  private static func work(of command: Command, in run: Run) throws(CommandFailure) -> Work? {
    let pieces: [Command]
    switch command.request {
    case .tick(let count)? where count > ticksPerPiece:
      return command.inputs(in: run).map { .ticks($0, waitingCountMax: max(InputLimits.waitingMessages, run.cluster.waitingCount)) }
    case .step(let count, at: let node?)? where count > ticksPerPiece: return .steps(count: count, at: try run.running(node))
    case .play(let count, until: let goal?)? where count > eventsPerPiece: return .search(goal, count: count)
    case .play(let count, until: nil)?: pieces = parts(of: count, size: eventsPerPiece).map { Command.play($0, nil) }
    case .step(let count, at: nil)?: pieces = parts(of: count, size: eventsPerPiece).map { Command.step($0, nil) }
    case .wait(let time)?: pieces = parts(of: time, size: ticksPerPiece * run.settings.tickMicroseconds).map { Command.wait($0) }
    default: return nil
    }
    return pieces.count > 1 ? .commands(pieces) : nil
  }

  private static func parts<Amount: BinaryInteger>(of total: Amount, size: Amount) -> [Amount] {
    let whole = [Amount](repeating: size, count: Int(total / size))
    return total % size == 0 ? whole : whole + [total % size]
  }

  private var eventCount: Int { run.cursor - start }

  package var progressText: String {
    switch work {
    case .load: generator.map { "\($0.madeCount) of \($0.plan.requestCount) requests" } ?? ""
    case .commands(let pieces): "\(100 * doneCount / pieces.count)%"
    case .ticks(let inputs, _): "\(100 * eventCount / inputs.count)%"
    case .steps(let count, _), .search(_, let count): "\(100 * eventCount / count)%"
    }
  }

  package mutating func advance() {
    do { outcome = try runPiece().map { .success($0) } } catch { outcome = .failure(error) }
  }

  /// Returns nil if there is more to do.
  private mutating func runPiece() throws(CommandFailure) -> PerformResult? {
    switch work {
    case .load:
      try generator?.advance(&run, eventCountMax: Self.eventsPerPiece)
      return generator?.isFinished == true ? PerformResult(note: generator?.summary) : nil
    case .commands(let pieces):
      guard eventCount < InputLimits.count else { throw .waitTooLong }
      try run.perform(pieces[doneCount])
      doneCount += 1
      let isStopped = run.isAtWatchHit && eventCount > 0 && command.verb.name != Command.step.name
      let isOver = doneCount == pieces.count || isStopped
      return isOver ? PerformResult(note: counted(eventCount, "event")) : nil
    case .ticks(let inputs, let waitingCountMax): return try tick(inputs, waitingCountMax: waitingCountMax)
    case .steps(let count, let node): return step(count, at: node)
    case .search(let goal, let count): return try search(for: goal, count: count)
    }
  }

  private var effortOfEvent: Int { 1 + run.cluster.waitingCount / Self.messagesPerEvent }

  private mutating func tick(_ inputs: [Input], waitingCountMax: Int) throws(CommandFailure) -> PerformResult? {
    var effort = 0
    while eventCount < inputs.count {
      if effort >= Self.eventsPerPiece { return nil }
      try run.checkWaitingCount(atMost: waitingCountMax, afterEvents: eventCount)
      run.apply(inputs[eventCount])
      effort += effortOfEvent
    }
    return PerformResult(eventCount: eventCount, note: counted(eventCount, "event"))
  }

  private mutating func step(_ count: Int, at node: NodeID) -> PerformResult? {
    var effort = 0
    while eventCount < count && run.cluster.node(node)?.isAlive == true {
      if effort >= Self.eventsPerPiece { return nil }
      run.apply(run.nextStepInput(at: node))
      effort += effortOfEvent
    }
    return PerformResult(eventCount: eventCount)
  }

  private mutating func search(for goal: Expectation, count: Int) throws(CommandFailure) -> PerformResult? {
    let limit = min(eventCount + Self.eventsPerPiece, count)
    do {
      let note = try run.play(until: goal, count: limit, since: start)
      return PerformResult(eventCount: eventCount, note: note)
    } catch {
      let hasReachedPause = error.kind == .expectation && eventCount == limit && limit < count
      if hasReachedPause { return nil }
      throw error
    }
  }
}
