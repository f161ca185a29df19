import ClusterView
import Raft

/// The fans that a board may draw, oldest first, and how one led to another.
struct Traffic {
  private(set) var fans: [Fan] = []
  private var waveNumbers: [Int] = []
  let notes: [BoardNote]

  /// More causes than any board has room for.
  private static let causeCountMax: Int = 16

  /// The slow messages of a broadcast join the others again, and so do replies that are in flight together.
  init(_ waves: [Wave]) {
    notes = waves.flatMap { $0.notes }
    for (number, wave) in waves.enumerated() {
      for fan in wave.fans {
        if let whole = fans.lastIndex(where: { Self.isRest(fan, of: $0) }) {
          fans[whole].wires += fan.wires
          if fan.isReply { move(whole, toWave: number) }
          continue
        }
        fans.append(fan)
        waveNumbers.append(number)
      }
    }
  }

  /// Replies take the later place, after all their causes.
  private mutating func move(_ position: Int, toWave number: Int) {
    fans.append(fans.remove(at: position))
    waveNumbers.remove(at: position)
    waveNumbers.append(number)
  }

  private static func isRest(_ fan: Fan, of whole: Fan) -> Bool {
    guard fan.kind == whole.kind, fan.isBookkeeping == whole.isBookkeeping || !fan.isReply, fan.belongs(with: whole) else { return false }
    return !fan.contains { message in whole.contains { $0.link == message.link } }
  }

  func positions(where predicate: (Fan) -> Bool) -> [Int] { fans.indices.filter { predicate(fans[$0]) } }

  func position(endedIn event: Int) -> Int? { fans.lastIndex { $0.hasMessage(endedIn: event) } }

  /// A fan and those that compete with it in its wave, in order.
  func withRivals(_ position: Int) -> [Int] {
    fans.indices.filter { $0 == position || (waveNumbers[$0] == waveNumbers[position] && fans[$0].competes(with: fans[position])) }
  }

  /// The fans that led to some others, those included, oldest first.
  func chain(endingWith ends: [Int]) -> [Int] {
    var found = ends
    var next = 0
    while next < found.count && found.count < ends.count + Self.causeCountMax {
      let effect = found[next]
      next += 1
      for cause in fans.indices.prefix(effect) where fans[cause].causes(fans[effect]) {
        found += withRivals(cause).filter { !found.contains($0) }
      }
    }
    return Set(found).sorted()
  }

  /// A fan without the replies that came after its receiver had won or committed.
  func counted(_ position: Int) -> Fan {
    let outcome = fans[position].notes.last { $0.kind == .election || $0.kind == .commit }
    return outcome.map { fans[position].withoutReplies(after: $0.event) } ?? fans[position]
  }
}
