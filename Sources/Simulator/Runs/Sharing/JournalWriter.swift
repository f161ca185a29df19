import Raft
import Simulation

/// Encodes the inputs of a branch compactly. Consecutive inputs that `Run.stepForward()` or `Run.playForward()` would choose anyway are
/// stored as just a count. Messages are identified by their position in the delivery queue.
struct JournalWriter: Sendable {
  private var pending: (steps: CountedSteps, count: UInt64)?

  private(set) var bytes: [UInt8] = []

  /// Encodes all inputs of the run's current branch.
  mutating func write(_ run: Run) {
    var replay = run
    replay.seek(to: 0)
    write(replaying: &replay, through: run.eventCount)
  }

  /// Encodes the inputs after the cursor, up to an event or the end of the branch.
  mutating func write(replaying replay: inout Run, through last: Int) {
    while replay.cursor < last, let input = replay.input(of: replay.cursor + 1) {
      write(input, replay)
      replay.stepForward()
    }
    if replay.isAtHead { flush() }
  }

  private mutating func write(_ input: Input, _ run: Run) {
    if let pending, pending.steps.nextInput(of: run) == input {
      self.pending?.count += 1
      return
    }
    flush()
    if let steps = CountedSteps.allCases.first(where: { $0.nextInput(of: run) == input }) {
      pending = (steps, 1)
    } else {
      writeOut(input, run.cluster.network)
    }
  }

  private mutating func flush() {
    guard let pending else { return }
    var writer = ByteWriter()
    writer.write(byte: pending.steps.rawValue)
    writer.write(number: pending.count)
    bytes += writer.bytes
    self.pending = nil
  }

  mutating func writeOut(_ input: Input, _ network: Network) {
    let verb = Verbs.producing(input).recording
    var record = InputRecord(network: network)
    verb.encode(input, &record)
    bytes += [verb.codes[record.codePosition]] + record.writer.bytes
  }
}

/// The two ways to advance a run automatically. An encoded journal stores consecutive steps of one kind as a count. The raw values are
/// opcodes in the share token format, so they must not change or collide with the verbs' opcodes.
enum CountedSteps: UInt8, CaseIterable {
  /// The input that ``Run/stepForward()`` would apply.
  case step = 0
  /// The input that ``Run/playForward()`` would apply.
  case play = 1

  func nextInput(of run: Run) -> Input {
    switch self {
    case .step: run.nextStepInput()
    case .play: run.nextPlayInput()
    }
  }
}
