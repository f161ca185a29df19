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
        if let whole = position(ofWholeOf: fan) {
          fans[whole].wires += fan.wires
          fans[whole].riders += fan.riders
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

  private func position(ofWholeOf fan: Fan) -> Int? {
    if fan.isReply && !fan.has(.inFlight) { return nil }
    // The first tests copy no fan, and rule out nearly all of them.
    let first = fan.first
    let isReply = fan.isReply
    return fans.indices.last { position in
      guard fans[position].kind == fan.kind else { return false }
      let isNear = isReply ? fans[position].wires[0].message.to == first.to : fans[position].wires[0].message.sentIn == first.sentIn
      return isNear && Self.isRest(fan, of: fans[position])
    }
  }

  private static func isRest(_ fan: Fan, of whole: Fan) -> Bool {
    guard fan.isBookkeeping == whole.isBookkeeping || !fan.isReply, fan.belongs(with: whole) else { return false }
    // The label would claim a second append on every wire.
    if fan.kind == .append && fan.riders.isEmpty != whole.riders.isEmpty { return false }
    return !fan.contains { message in whole.contains { $0.link == message.link } }
  }

  /// A rider has a copy of the wire that it travels beside.
  var wiresByNumber: [Int: Fan.Wire] {
    var wires: [Int: Fan.Wire] = [:]
    for fan in fans {
      for wire in fan.wires { wires[wire.message.number] = wire }
      for rider in fan.riders {
        wires[rider.number] = fan.wires.first { $0.message.link == rider.link }
        wires[rider.number]?.message = rider
      }
    }
    return wires
  }

  func positions(where predicate: (Fan) -> Bool) -> [Int] { fans.indices.filter { predicate(fans[$0]) } }

  func position(endedIn event: Int) -> Int? { fans.lastIndex { $0.hasMessage(endedIn: event) } }

  /// Whether the note is a node's refusal of the proposal that it has just sent again.
  func isOfResend(_ note: BoardNote) -> Bool {
    note.kind == .refusal && fans.contains { $0.kind == .fastProposal && $0.first.sentIn == note.event && $0.first.from == note.node }
  }

  /// Of several appends that arrive together, the one that a fan answers.
  func cause(of effect: Int, like position: Int) -> Int {
    guard fans[position].kind == .append, !fans[position].causes(fans[effect]) else { return position }
    return fans.lastIndex { $0.kind == .append && $0.causes(fans[effect]) } ?? position
  }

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

  /// A fan of replies and the earlier ones that their receiver counts with them. A leader's ack is also its vote, and comes last.
  ///
  /// - Parameter haveOneFate: Whether to leave out the replies that have not come equally far.
  func withFellowReplies(_ position: Int, sentAfter start: Int, haveOneFate: Bool) -> [Int] {
    let fan = fans[position]
    guard fan.kind == .fastVote || fan.kind == .appendResponse else { return [position] }
    let fellows = positions { other in
      let hasFittingFate = haveOneFate ? other.first.status == fan.first.status : !other.isStopped
      return other.first.sentIn >= start && hasFittingFate && other.isCounted(with: fan)
    }
    let isAmongVotes = fan.kind == .fastVote || (isLeadersAck(position) && fellows.contains { fans[$0].kind == .fastVote })
    var found = [position]
    for fellow in fellows.reversed() {
      let isAlike = isAmongVotes ? fans[fellow].kind == .fastVote || isLeadersAck(fellow) : fans[fellow].kind == fan.kind
      let isNew = found.allSatisfy { fans[fellow].isCounted(with: fans[$0]) }
      if isAlike && isNew { found.append(fellow) }
    }
    return found.filter { !isLeadersAck($0) } + found.filter(isLeadersAck)
  }

  private func isLeadersAck(_ position: Int) -> Bool {
    let ack = fans[position]
    guard ack.isCopy, ack.kind == .appendResponse, ack.wires.count == 1 else { return false }
    return fans.contains { $0.kind == .append && $0.first.sentIn == ack.first.sentIn }
  }

  /// The replies of some fans to one node, as one fan.
  func joining(_ positions: [Int]) -> Fan {
    var fan = fans[positions[0]]
    fan.wires = positions.flatMap { fans[$0].wires }
    return fan
  }

  /// A fan without the replies that came after its receiver had won or committed.
  func counted(_ position: Int) -> Fan {
    let outcome = fans[position].notes.last { $0.kind == .election || $0.kind == .commit }
    return outcome.map { fans[position].withoutReplies(after: $0.event) } ?? fans[position]
  }
}
