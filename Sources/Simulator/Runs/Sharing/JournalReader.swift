import Raft
import Simulation

/// Decodes what ``JournalWriter`` wrote. Malformed bytes never trap.
struct JournalReader {
  private var reader: ByteReader
  private var pending: (steps: CountedSteps, count: UInt64)?

  /// The result of decoding one input. `input` is nil if the bytes are malformed.
  struct Read {
    var input: Input?
  }

  init(_ bytes: [UInt8]) {
    reader = ByteReader(bytes)
  }

  /// Decodes the next input, which is interpreted relative to the state at the run's cursor. Returns nil at the end of the journal.
  mutating func next(_ run: Run) -> Read? {
    if pending == nil {
      if reader.isAtEnd { return nil }
      guard let code = reader.readByte() else { return Read(input: nil) }
      guard let steps = CountedSteps(rawValue: code) else { return Read(input: read(code, run.cluster.network)) }
      guard let count = reader.readNumber(), count > 0, count <= ShareToken.eventCountMax - run.eventCount else { return Read(input: nil) }
      pending = (steps, count)
    }
    return Read(input: nextCounted(run))
  }

  private mutating func nextCounted(_ run: Run) -> Input? {
    guard let (steps, count) = pending else { return nil }
    pending = count == 1 ? nil : (steps, count - 1)
    return steps.nextInput(of: run)
  }

  private mutating func read(_ code: UInt8, _ network: Network) -> Input? {
    guard let verb = Verbs.coded(code), let position = verb.codes.firstIndex(of: code) else { return nil }
    var record = InputReader(reader: reader, codePosition: position, network: network)
    let input = verb.decode(&record)
    reader = record.reader
    return input
  }
}
