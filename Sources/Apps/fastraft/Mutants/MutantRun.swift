import Dispatch
import Platform
import Simulation
import Synchronization

/// Runs every check on every mutant in parallel, each in its own child process.
struct MutantRun {
  let command: Mutants
  let mutants: [Mutant]

  /// Runs the checks and returns one row of results for each mutant, in order.
  func rows() throws -> [CatchRow] {
    let instruments = command.instruments
    let tries = mutants.indices.flatMap { position in instruments.indices.map { (position, $0) } }
    let found = Mutex([[String?]](repeating: Array(repeating: nil, count: instruments.count), count: mutants.count))
    let failure = Mutex<Failure?>(nil)
    let next = Mutex(0)
    let program = CommandLine.arguments[0]
    DispatchQueue.concurrentPerform(iterations: min(command.jobs ?? ProcessInfo.processInfo.activeProcessorCount, tries.count)) { _ in
      while true {
        let number = next.withLock { next in
          next += 1
          return next - 1
        }
        guard number < tries.count, failure.withLock({ $0 == nil }) else { return }
        let (position, instrument) = tries[number]
        do {
          let seen = try Self.notice(mutants[position], instruments[instrument], command, program)
          found.withLock { $0[position][instrument] = seen }
        } catch {
          failure.withLock { $0 = error as? Failure ?? Failure.unusable("\(error)") }
        }
      }
    }
    if let failure = failure.withLock({ $0 }) { throw failure }
    return zip(mutants, found.withLock { $0 }).map { CatchRow(mutant: $0, seen: $1) }
  }

  private static func notice(
    _ mutant: Mutant, _ instrument: MutantCheck, _ command: Mutants, _ program: String
  ) throws -> String? {
    let result = try Subprogram.run(program, instrument.arguments(mutant, command))
    if result.isTrap { return "trap" }
    guard result.status == 0 || result.status > 128 else {
      throw Failure.unusable("\(program) ended with status \(result.status) on \(mutant.name)")
    }
    if result.status > 128 { return "trap" }
    let text = String(result.output.trimmingPrefix(while: \.isWhitespace).reversed().drop(while: \.isWhitespace).reversed())
    return text == "–" ? nil : text
  }
}
