/// The liberties that an application takes with a `Ready`. etcd/raft's README allows each of them, or the library makes it safe.
struct LoopHabits {
  /// A part of a storage write.
  enum WritePart {
    case whole, entries, hardState, snapshot
  }

  /// Whether a leader sends a `Ready`'s messages while it writes.
  var sendsWhileWriting: Bool = false
  var appliesWhileWriting: Bool = false
  /// Whether the application calls `advance()`, or sends the apply thread's response, before it has applied the entries.
  var advancesEarly: Bool = false
  var reportsSnapshots: Bool = true
  var reusesReadContexts: Bool = false
  /// The order of the writes. A crash may come between any two.
  var writeOrder: [WritePart] = [.whole]

  /// The loop of DrivingANode.md, which takes no liberty.
  static let none = LoopHabits()
}

extension LoopHabits {
  init(drawnWith dice: inout LoopDice, fastPath: Bool) {
    sendsWhileWriting = dice.happens(percent: 70)
    appliesWhileWriting = dice.happens(percent: 50)
    advancesEarly = dice.happens(percent: 50)
    // A loop that stores only etcd/raft's three parts halts on the fast track.
    guard !fastPath else { return }
    writeOrder = dice.pick(from: [[.whole], [.entries, .hardState, .snapshot], [.snapshot, .entries, .hardState]])
  }

  mutating func addMistakes(drawnWith dice: inout LoopDice) {
    reportsSnapshots = dice.happens(percent: 50)
    reusesReadContexts = dice.happens(percent: 50)
  }
}
