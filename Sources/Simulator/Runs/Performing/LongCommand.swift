import Simulation
import TextFormats

/// Runs a command that can take seconds on a copy of a run, a piece at a time.
package struct LongCommand: Sendable {
  /// This many events take a few tens of milliseconds.
  package static let eventsPerPiece: Int = 2000
  /// A load of up to this many requests is over at once.
  private static let instantRequestCountMax: Int = 100
  private static let ticksPerPiece: UInt64 = 100

  package let command: Command
  package private(set) var run: Run
  /// Nil while the command is running.
  package private(set) var outcome: Result<PerformResult, CommandFailure>?
  private let start: Int
  private var generator: LoadGenerator?
  /// Shorter commands that add up to the long one. A load has none.
  private var pieces: [Command] = []
  private var doneCount: Int = 0

  /// Returns nil for a command that is over at once.
  package init?(_ command: Command, in run: Run) throws(CommandFailure) {
    self.command = command
    self.run = run
    start = run.cursor
    switch command.request {
    case .load(let plan)? where plan.requestCount > Self.instantRequestCountMax: generator = try LoadGenerator(plan, in: run)
    case .play(let count, until: nil)?: pieces = Self.parts(of: count, size: Self.eventsPerPiece).map { Command.play($0, nil) }
    case .step(let count, at: nil)?: pieces = Self.parts(of: count, size: Self.eventsPerPiece).map { Command.step($0, nil) }
    case .wait(let time)?: pieces = Self.parts(of: time, size: Self.ticksPerPiece * run.settings.tickMicroseconds).map { Command.wait($0) }
    default: break
    }
    guard generator != nil || pieces.count > 1 else { return nil }
  }

  private static func parts<Amount: BinaryInteger>(of total: Amount, size: Amount) -> [Amount] {
    let whole = [Amount](repeating: size, count: Int(total / size))
    return total % size == 0 ? whole : whole + [total % size]
  }

  package var progressText: String {
    guard let generator else { return "\(100 * doneCount / pieces.count)%" }
    return "\(generator.madeCount) of \(generator.plan.requestCount) requests"
  }

  package mutating func advance() {
    do { outcome = try runPiece().map { .success($0) } } catch { outcome = .failure(error) }
  }

  /// Returns nil if there is more to do.
  private mutating func runPiece() throws(CommandFailure) -> PerformResult? {
    try generator?.advance(&run, eventCountMax: Self.eventsPerPiece)
    if let generator { return generator.isFinished ? PerformResult(note: generator.summary) : nil }
    guard run.cursor - start < InputLimits.count else { throw .waitTooLong }
    try run.perform(pieces[doneCount])
    doneCount += 1
    return doneCount == pieces.count ? PerformResult(note: counted(run.cursor - start, "event")) : nil
  }
}
