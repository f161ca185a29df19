import ClusterView
import Raft
import TerminalUI

extension ShownColumns {
  init(_ slots: [WaveLayout.Slot], in area: Rect, event: Int) {
    self.init(places: slots.map { Place(column: $0.shape?.column, width: $0.width) }, area: area, event: event)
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
    // A page or a slide rests on the same picture, however it was reached.
    guard !look.restsOnSubject else { return nil }
    let wires = story.traffic.wiresByNumber
    var next = self
    next.refresh(from: wires)
    if !look.hasText { next.countRepeats(in: story, wires) }
    let told = (story.past + story.present).filter { $0.rank != .aside && !$0.isHeartbeat(in: look) }
    for column in told.sorted(by: { $0.start < $1.start }) { next.add(column, story, look, style) }
    next.number(told)
    for column in story.present where column.isInFlight && (!look.isPlaying || column.isHeartbeat(in: look)) {
      next.fillSpareRoom(with: column, story, style)
    }
    next.skipped = next.skipped.filter { wires[$0]?.message.status == .inFlight }
    next.event = events.upperBound
    return next
  }

  /// Gives the messages their present fates. What was drawn only because there was room leaves, as far as nothing has to move for that.
  private mutating func refresh(from wires: [Int: Fan.Wire]) {
    while places.last?.column?.rank == .aside { places.removeLast() }
    for position in places.indices {
      guard var column = places[position].column, !column.fans.isEmpty else { continue }
      let hasReason = column.fans.contains { fan in fan.notes.contains { $0.kind == .refusal } }
      if !hasReason && column.fans.contains(where: { $0.has(.received) }) { column.makesRoomForReasons = false }
      column.fans = column.fans.compactMap { $0.refreshed(from: wires) }
      // A commit notice may also have become the rider of an append.
      if let append = column.fans.first, append.kind == .append {
        column.takeNotes(of: (append.numbers + column.notices).compactMap { wires[$0] })
      }
      places[position].column = column
    }
  }

  /// The numbers are those of one request's delays. None are counted across an election.
  private mutating func number(_ told: [WaveColumn]) {
    guard told.contains(where: { $0.delay != nil }) else { return }
    for position in places.indices { places[position].column?.delay = nil }
    var start = 0
    let end = places.firstIndex { $0.fans.first?.isElection == true && $0.column?.start ?? 0 > told[0].start } ?? places.count
    for column in told where column.delay != nil {
      guard let position = position(of: column), position >= start, position < end else { continue }
      places[position].column?.delay = column.delay
      start = position + 1
    }
  }

  /// The last place that has any of a column's messages.
  func position(of column: WaveColumn) -> Int? {
    let numbers = Set(column.fans.flatMap { $0.numbers })
    return places.lastIndex { $0.numbers.contains(where: numbers.contains) }
  }

  private mutating func add(_ column: WaveColumn, _ story: WaveStory, _ look: ClusterLook, _ style: WaveStyle) {
    guard let fresh = unseenPart(of: column), !joinFellows(fresh, of: column), !joinRivals(fresh, of: column) else { return }
    guard look.hasText || (!shareColumn(with: fresh) && !isBesideDirectCount(fresh) && fresh.isWorthAdding(to: story)) else { return }
    places.append(Place(column: fresh, width: width(of: fresh, story, style)))
    makeRoom(for: story, width: style.width + 1)
  }

  /// Nil unless the column has something that is not drawn yet, and that is under way or has happened since the last frame.
  private func unseenPart(of column: WaveColumn) -> WaveColumn? {
    guard column.end > event else { return nil }
    var part = column
    part.notes.removeAll { $0.event <= event }
    let shown = Set(places.flatMap { $0.numbers })
    let latestStart = places.compactMap { $0.column?.start }.max() ?? 0
    part.fans = column.fans.compactMap { whole in
      var fan = whole
      fan.wires.removeAll { shown.contains($0.message.number) }
      // The rest of an old broadcast would stand to the right of what came after it.
      if !fan.isReply { fan.wires.removeAll { $0.message.lastMove < latestStart } }
      let isNeeded = fan.hasOutcome || (fan.isReply && column.delay != nil)
      if !isNeeded { fan.wires.removeAll { skipped.contains($0.message.number) } }
      return fan.wires.contains { $0.message.lastMove > event } ? fan : nil
    }
    return part.fans.isEmpty && part.notes.isEmpty ? nil : part
  }

  /// Adds replies to the place that has the others of their count. Returns false if there is none.
  private mutating func joinFellows(_ fresh: WaveColumn, of whole: WaveColumn) -> Bool {
    guard let replies = fresh.fans.first, replies.isReply else { return false }
    let place = position(of: whole) ?? places.lastIndex { place in place.fans.first.map(replies.answersLike) == true }
    guard let place, let fellows = places[place].fans.first, fellows.isReply, fellows.first.to == replies.first.to else { return false }
    let repeatsSender = fellows.contains { old in replies.contains { $0.from == old.from } }
    // A reply never stands left of its cause.
    let hasLaterCause = places.dropFirst(place + 1).contains { later in later.fans.contains { $0.causes(replies) } }
    guard !repeatsSender, !hasLaterCause else { return false }
    places[place].column?.fans[0].wires += replies.wires
    return true
  }

  /// Puts a fan beside its rivals, if they have the room and none of their arrows has arrived.
  private mutating func joinRivals(_ fresh: WaveColumn, of whole: WaveColumn) -> Bool {
    guard let fan = fresh.fans.first, let place = position(of: whole) else { return false }
    let rivals = places[place].fans
    let fits = (rivals.count + fresh.fans.count) * FanShape.bareWidth <= places[place].width
    guard fits, !fan.isReply, rivals.allSatisfy({ fan.competes(with: $0) && !$0.has(.received) }) else { return false }
    places[place].column?.fans += fresh.fans
    return true
  }
}

extension ShownColumns.Place {
  /// The messages that are drawn here. One that was blocked here can go on in a later column.
  var numbers: [Int] {
    fans.flatMap { $0.wires }.filter { $0.message.status != .waited }.map { $0.message.number } + (column?.notices ?? [])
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
    let isLateBallot = fan.isReply && fan.isElection && story.view.leader == fan.first.to
    let isLateVote = fan.kind == .fastVote && !story.view.requestDelays.contains { $0.isWaiting }
    return !isSideIssue && !isLateBallot && !isLateVote && !fan.isCommitNotice && !(story.tellsOutcome && fan.isStopped)
  }
}

extension Fan {
  var numbers: [Int] { wires.map { $0.message.number } }

  /// Whether the two are replies of one kind to one node, about the same thing.
  fileprivate func answersLike(_ other: Fan) -> Bool {
    kind == other.kind && first.to == other.first.to && isCopy == other.isCopy && first.content.index == other.first.content.index
      && label.kind == other.label.kind
  }

  /// An arrow that has arrived or was blocked stays as it is. Nil if no message is left, as when heartbeats have ended without a trace.
  fileprivate func refreshed(from current: [Int: Wire]) -> Fan? {
    var fan = self
    fan.wires = wires.compactMap { old in
      guard old.message.status.isPending else { return old }
      let new = current[old.message.number]
      guard old.message.status == .blocked, new?.message.status != .blocked else { return new }
      var blocked = old
      blocked.message.status = .waited
      return blocked
    }
    let links = fan.wires.filter { $0.message.status.isPending }.map { $0.message.link }
    for position in riders.indices where !links.contains(riders[position].link) { fan.riders[position].status = .received }
    return fan.wires.isEmpty ? nil : fan
  }
}
