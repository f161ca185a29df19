/// The latest read with each context. A read travels with a number after its context, so that a late answer to an earlier read with the
/// same context is not taken for its own.
struct OpenReads: Sendable {
  /// An answer that takes longer than this many election timeouts may count as lost.
  private static let timeoutsMax: Int = 10
  private static let numberByteCount: Int = 8

  private var nextNumber: UInt64
  private var recent: [[UInt8]: UInt64] = [:]
  /// The reads that began before `recent` was last emptied. They are forgotten the next time.
  private var older: [[UInt8]: UInt64] = [:]
  private var ticks: Int = 0

  /// - Parameter firstNumber: It must be far from the numbers of the node's earlier runs.
  init(firstNumber: UInt64) { nextNumber = firstNumber }

  /// Registers a read, and returns its context with a unique number appended. The read travels with that context.
  mutating func begin(context: [UInt8]) -> [UInt8] {
    let number: UInt64 = nextNumber
    nextNumber &+= 1
    older[context] = nil
    recent[context] = number
    return context + (0..<Self.numberByteCount).reversed().map { UInt8(truncatingIfNeeded: number >> (8 * $0)) }
  }

  /// Returns the answer with the application's context, or nil if no read waits for it.
  mutating func finish(_ answer: ReadState) -> ReadState? {
    let context: [UInt8] = Array(answer.requestContext.dropLast(Self.numberByteCount))
    let number: UInt64 = answer.requestContext.suffix(Self.numberByteCount).reduce(0) { $0 << 8 | UInt64($1) }
    guard (recent[context] ?? older[context]) == number else { return nil }
    recent[context] = nil
    older[context] = nil
    return ReadState(index: answer.index, requestContext: context)
  }

  /// Forgets the reads that have had no answer for ten to twenty election timeouts.
  mutating func tick(electionTicks: Int) {
    ticks += 1
    guard ticks / electionTicks >= Self.timeoutsMax else { return }
    ticks = 0
    older = recent
    recent = [:]
  }
}
