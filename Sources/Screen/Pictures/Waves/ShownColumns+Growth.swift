import ClusterView
import Raft
import TerminalUI

extension ShownColumns {
  init(_ layout: WaveLayout, in area: Rect, event: Int) {
    self.init(places: layout.slots.map { Place(column: $0.shape?.column, width: $0.width) }, area: area, event: event)
  }

  func slots(of story: WaveStory, _ style: WaveStyle) -> [WaveLayout.Slot] {
    var slots: [WaveLayout.Slot] = []
    var x = area.x
    for place in places {
      let shape = place.column.map { ColumnShape($0, notes: story.traffic.notes, style) }
      slots.append(WaveLayout.Slot(shape: shape, x: x, width: place.width))
      x += place.width
    }
    return slots
  }

  /// These columns, brought up to the last of the events that have been played. Nil if the picture has to start afresh.
  func growing(with story: WaveStory, _ look: ClusterLook, _ style: WaveStyle, in area: Rect, events: ClosedRange<Int>) -> ShownColumns? {
    guard area == self.area, events.contains(event), events.count > 1, look.selectedMessage == nil else { return nil }
    var next = self
    next.event = events.upperBound
    next.refresh(from: story.traffic)
    let told = (story.past + story.present).filter { $0.rank != .aside && !$0.isHeartbeat(in: look) }
    next.renumber(for: told)
    for column in told.sorted(by: { $0.start < $1.start }) where !next.merge(column) {
      if isNew(column), look.hasText || column.isWorthAdding(to: story) { next.append(column, story, style) }
    }
    if let heartbeats = story.present.first(where: { $0.isHeartbeat(in: look) }) { next.fillSpareRoom(with: heartbeats, style) }
    // A page's text may speak of messages that have left.
    let lacksTopic = told.contains { $0.rank == .essential && next.position(of: $0) == nil }
    return look.hasText && look.restsOnSubject && lacksTopic ? nil : next
  }

  /// Gives the messages their present fates. What was drawn only because there was room leaves, as far as nothing has to move for that.
  private mutating func refresh(from traffic: Traffic) {
    while places.last?.column?.rank == .aside { places.removeLast() }
    var wires: [Int: Fan.Wire] = [:]
    for fan in traffic.fans {
      for wire in fan.wires { wires[wire.message.number] = wire }
    }
    departed = departed.filter { wires[$0]?.message.status.isPending == true }
    for position in places.indices {
      let fans = places[position].fans.compactMap { $0.refreshed(from: wires) }
      places[position].column?.fans = fans
    }
  }

  /// The numbers are those of one request's delays.
  private mutating func renumber(for told: [WaveColumn]) {
    guard told.contains(where: { $0.delay != nil }) else { return }
    for position in places.indices { places[position].column?.delay = nil }
  }

  /// No delays are counted across an election.
  private func isAfterElection(_ position: Int) -> Bool { places.prefix(position + 1).contains { $0.fans.first?.isElection == true } }

  private func position(of column: WaveColumn) -> Int? {
    if column.fans.isEmpty { return places.firstIndex { $0.column?.notes.contains(where: column.notes.contains) == true } }
    let numbers = Set(column.fans.flatMap { $0.numbers })
    let kind = column.fans[0].kind
    return places.firstIndex { place in
      place.fans.contains { $0.isReply == kind.isResponse && $0.contains { numbers.contains($0.number) } }
    }
  }

  /// Adds a column's messages to the place that has some of them, or their fellow replies. Returns false if there is none.
  private mutating func merge(_ column: WaveColumn) -> Bool {
    guard let position = position(of: column) ?? positionOfFellows(of: column) else { return false }
    if let delay = column.delay, !isAfterElection(position) { places[position].column?.delay = delay }
    guard let replies = column.fans.first, replies.isReply else {
      let known = Set(places.flatMap { $0.fans }.flatMap { $0.numbers })
      let rivals = column.fans.filter { !$0.numbers.contains(where: known.contains) && $0.has(.inFlight) }
      let fits = (places[position].fans.count + rivals.count) * FanShape.bareWidth <= places[position].width
      if fits { places[position].column?.fans += rivals }
      return true
    }
    let known = Set(places.flatMap { $0.fans }.flatMap { $0.numbers })
    let senders = places[position].fans[0].wires.map { $0.message.from }
    places[position].column?.fans[0].wires += replies.wires.filter {
      !known.contains($0.message.number) && !senders.contains($0.message.from)
    }
    return true
  }

  private func positionOfFellows(of column: WaveColumn) -> Int? {
    guard let replies = column.fans.first, replies.isReply, isNew(column) else { return nil }
    let position = places.lastIndex { place in place.fans.first.map(replies.answersLike) == true }
    guard let position, !places[position].fans[0].contains(where: { old in replies.contains { $0.from == old.from } }) else { return nil }
    // A reply never stands left of its cause.
    let hasLaterCause = places.dropFirst(position + 1).contains { place in place.fans.contains { $0.causes(replies) } }
    return hasLaterCause ? nil : position
  }

  /// Whether a column is under way, or has changed since the last frame.
  private func isNew(_ column: WaveColumn) -> Bool {
    if column.fans.isEmpty { return column.notes.contains { $0.event > event } }
    if column.fans.contains(where: { $0.numbers.contains(where: departed.contains) }) { return false }
    return column.isInFlight || column.fans.contains { $0.continues(after: event) }
  }

  private var spareWidth: Int { places.reduce(area.width) { $0 - $1.width } }

  private func width(of column: WaveColumn, _ story: WaveStory, _ style: WaveStyle) -> Int {
    let shape = ColumnShape(column, notes: story.traffic.notes, style)
    let room = style.width + 1
    let usual = room / WaveLayout.usualCount
    // What the receiver will do is not known yet, and without a line of its own it needs room on the row.
    let lacksSpareLine = style.nodesWithSpareLine.isEmpty && column.fans.first?.isReply == true && column.delay == nil
    let widthForDeed = lacksSpareLine ? shape.fans[0].wiresWidth + "commits ".count : 0
    return min(max(usual, shape.widthLegible, widthForDeed), room)
  }

  private mutating func append(_ column: WaveColumn, _ story: WaveStory, _ style: WaveStyle) {
    let width = width(of: column, story, style)
    places.append(Place(column: column, width: width))
    if isAfterElection(places.count - 1) { places[places.count - 1].column?.delay = nil }
    let room = style.width + 1
    while places.reduce(0, { $0 + $1.width }) > room || places[0].column == nil {
      departed.formUnion(places.removeFirst().fans.flatMap { $0.numbers })
    }
  }

  private mutating func fillSpareRoom(with heartbeats: WaveColumn, _ style: WaveStyle) {
    let needed = max((style.width + 1) / WaveLayout.usualCount, "heartbeat ".count)
    guard position(of: heartbeats) == nil, needed <= spareWidth else { return }
    places.append(Place(column: WaveColumn(fans: heartbeats.fans, rank: .aside), width: needed))
  }
}

extension WaveColumn {
  /// Heartbeats come and go, unless a page is about them.
  fileprivate func isHeartbeat(in look: ClusterLook) -> Bool {
    fans.first?.isHeartbeat == true && (rank == .aside || !look.hasText)
  }

  /// Messages that only go to nodes that are down are no news, and neither is what is sent in vain after an outcome.
  fileprivate func isWorthAdding(to story: WaveStory) -> Bool {
    guard let fan = fans.first else { return true }
    let running = story.view.nodes.filter { $0.isRunning }.map { $0.id }
    guard fan.contains(where: { running.contains($0.to) }) else { return false }
    if delay != nil || rank == .essential { return true }
    // Beside a request's own delays, other replies would crowd those out.
    let isSideIssue = fan.isCopy || (fan.isReply && !fan.isElection && story.present.contains { $0.delay != nil })
    return !isSideIssue && !(story.tellsOutcome && fan.isStopped)
  }
}

extension Fan {
  fileprivate var numbers: [Int] { wires.map { $0.message.number } }

  /// Whether the two are replies of one kind to one node, about the same thing.
  fileprivate func answersLike(_ other: Fan) -> Bool {
    kind == other.kind && first.to == other.first.to && isCopy == other.isCopy && first.content.index == other.first.content.index
      && label.kind == other.label.kind
  }

  /// Nil if no message is left. One that has ended without a trace, such as a heartbeat, is not drawn any more.
  fileprivate func refreshed(from current: [Int: Wire]) -> Fan? {
    var fan = self
    fan.wires = wires.compactMap { current[$0.message.number] ?? ($0.message.status.isPending ? nil : $0) }
    let links = fan.wires.filter { $0.message.status.isPending }.map { $0.message.link }
    for position in riders.indices where !links.contains(riders[position].link) { fan.riders[position].status = .received }
    return fan.wires.isEmpty ? nil : fan
  }
}
