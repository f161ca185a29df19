import Simulation

/// The random choices of a load. They depend on the run's seed, and on how many requests came before the load.
struct LoadDraws: Sendable {
  enum Subject: UInt64 {
    case gap = 0x10AD
    case node, crashMoment, crashedNode
  }

  let randomness: Randomness
  let earlierRequestCount: Int

  func number(_ subject: Subject, _ ordinal: Int, below bound: UInt64) -> UInt64 {
    randomness.draw(.action, subject: subject.rawValue, ordinal: UInt64(earlierRequestCount + ordinal), below: bound)
  }

  func choice(_ subject: Subject, _ ordinal: Int, among count: Int) -> Int { Int(number(subject, ordinal, below: UInt64(count))) }
}
