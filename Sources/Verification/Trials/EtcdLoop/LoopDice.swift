import Raft

/// The random choices of an ``EtcdLoopTrial``.
struct LoopDice {
  private let seed: UInt64
  private var drawCount: UInt64 = 0

  init(seed: UInt64) { self.seed = seed }

  mutating func draw(below bound: Int) -> Int {
    drawCount += 1
    return Int(UInt64.drawn(seed: seed, ordinal: drawCount) % UInt64(bound))
  }

  mutating func happens(percent: Int) -> Bool { draw(below: 100) < percent }

  mutating func pick<Choice>(from choices: [Choice]) -> Choice { choices[draw(below: choices.count)] }
}
