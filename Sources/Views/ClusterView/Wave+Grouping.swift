import Raft

extension Wave {
  /// How many of a wave's latest fans a message may join, which keeps grouping linear.
  private static let openFanCount: Int = 24

  /// Groups messages into fans, and those into waves, oldest first.
  package static func waves(of unsorted: [MessageView], notes: [BoardNote]) -> [Wave] {
    let order = unsorted.indices.filter { unsorted[$0].from != unsorted[$0].to }.sorted {
      (unsorted[$0].sentIn, unsorted[$0].number) < (unsorted[$1].sentIn, unsorted[$1].number)
    }
    let messages = withoutCarriedVotes(order.map { unsorted[$0] })
    let schedule = WaveSchedule(messages, notes)
    let repeats = repeatedVotes(in: messages)
    var waves = schedule.waves
    for (position, message) in messages.enumerated() {
      let effects = schedule.effects[position]
      let wire = Fan.Wire(message: message, notes: effects)
      let isIdle = message.isRoutine || message.isBookkeeping || repeats[position]
      let place = schedule.shownIn[position]
      let isLate = place > schedule.sentWith[position]
      waves[place].add(wire, isLate: isLate, isBookkeeping: isIdle && effects.isEmpty)
    }
    for place in waves.indices {
      waves[place].foldRiders()
      waves[place].putArrivedRepliesFirst()
    }
    return waves.filter { !$0.isEmpty }
  }

  private mutating func add(_ wire: Fan.Wire, isLate: Bool, isBookkeeping: Bool) {
    let kind = wire.message.content.kind
    // A proposer's own vote stays apart from the others, so that it can ride with the proposal.
    let isOwnVote =
      kind == .fastVote && fans.last?.kind == .fastProposal && fans.last?.first.sentIn == wire.message.sentIn
    for place in fans.indices.suffix(isOwnVote ? 0 : Self.openFanCount) where fans[place].isLate == isLate {
      guard fans[place].kind == kind, fans[place].accepts(wire.message) else { continue }
      if kind == .fastVote && place > 0 && fans[place].mayRide(with: fans[place - 1]) { continue }
      // A repeated vote would look like a new one.
      if kind == .fastVote && fans[place].isBookkeeping != isBookkeeping { continue }
      fans[place].wires.append(wire)
      if !isBookkeeping { fans[place].isBookkeeping = false }
      return
    }
    var fan = Fan(wires: [], kind: kind, isLate: isLate, isBookkeeping: isBookkeeping)
    fan.wires.reserveCapacity(MessageGroup.usualCount)
    fan.wires.append(wire)
    fans.append(fan)
  }

  private mutating func foldRiders() {
    for place in fans.indices.dropFirst().reversed() where fans[place].mayRide(with: fans[place - 1]) {
      let rider = fans[place]
      if fans[place - 1].carry(rider) {
        fans.remove(at: place)
      } else if rider.isReply, let others = fans.lastIndex(where: { $0.isLike(rider) && $0.accepts(rider.first) }), others > place {
        fans[others].wires += rider.wires
        fans.remove(at: place)
      }
    }
  }

  /// Replies that are still in flight belong nearer to the present.
  private mutating func putArrivedRepliesFirst() {
    for place in fans.indices.dropFirst() where fans[place].isReply && fans[place].has(.received) {
      let before = fans[place - 1].first
      if before.status == .inFlight && before.sharesFan(with: fans[place].first) { fans.swapAt(place - 1, place) }
    }
  }

  /// A vote carries its sender's earlier ones, in case they were lost. If they were not, the board names only the new one.
  private static func withoutCarriedVotes(_ original: [MessageView]) -> [MessageView] {
    guard original.contains(where: { !$0.content.singleVotes.isEmpty }) else { return original }
    var messages = original
    var sent: [NodeLink: Set<MessageView.Content>] = [:]
    for (position, message) in original.enumerated() where message.content.kind == .fastVote {
      let votes = message.content.singleVotes
      let new = votes.filter { sent[message.link]?.contains($0) != true }
      if new.count <= 1, let named = new.first ?? votes.last { messages[position].content = named }
      guard message.status == .received || message.status == .inFlight else { continue }
      sent[message.link, default: []].formUnion(votes.isEmpty ? [message.content] : votes)
    }
    return messages
  }

  /// For each message, whether it is a vote that says what an earlier one on the same link has said.
  private static func repeatedVotes(in messages: [MessageView]) -> [Bool] {
    var latest: [NodeLink: [SharedContent: Int]] = [:]
    var repeats = [Bool](repeating: false, count: messages.count)
    for position in messages.indices where messages[position].content.kind == .fastVote {
      let message = messages[position]
      if let earlier = latest[message.link]?[message.shared] {
        // A repeat that overtakes the original is the one that counts.
        let isOvertaking = message.endedIn ?? .max < messages[earlier].endedIn ?? .max
        if !isOvertaking {
          repeats[position] = true
          continue
        }
        repeats[earlier] = true
      }
      if message.status != .lost { latest[message.link, default: [:]][message.shared] = position }
    }
    return repeats
  }
}

extension Fan {
  fileprivate func accepts(_ message: MessageView) -> Bool {
    guard wires[0].message.sharesFan(with: message) else { return false }
    if isReply && wires[0].message.status != message.status { return false }
    return !wires.indices.contains { wires[$0].message.link == message.link }
  }

  fileprivate func isLike(_ other: Fan) -> Bool { isLate == other.isLate && isBookkeeping == other.isBookkeeping }

  fileprivate func mayRide(with carrier: Fan) -> Bool {
    guard carrier.kind == .fastProposal || carrier.kind == .append else { return false }
    guard carrier.isLate == isLate, !first.content.isForeign else { return false }
    let main = carrier.first
    switch first.content.kind {
    case .fastVote: return main.content.kind == .fastProposal && main.sentIn == first.sentIn
    case .append:
      let followsEntries = main.content.kind == .append && main.content.hasEntries
      return followsEntries && !first.content.hasEntries && wires.count == carrier.wires.count
    default: return false
    }
  }

  /// Returns false unless each of the rider's messages has the link and the fate of a wire.
  fileprivate mutating func carry(_ rider: Fan) -> Bool {
    let places = rider.wires.compactMap { riding in
      wires.firstIndex { $0.message.link == riding.message.link && $0.message.status == riding.message.status }
    }
    guard places.count == rider.wires.count else { return false }
    for (place, riding) in zip(places, rider.wires) { wires[place].notes += riding.notes }
    riders = rider.messages
    return true
  }

}
