import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

/// The messages: a time-space diagram of those that travelled and those that are on their way, and a list of the latter, as far as there is
/// room for both. Each can be pointed at.
struct FlowPane: Component, Hashable {
  static let place = "the messages"
  private static let messageOffers = [
    KeyOffer(.deliver, label: "deliver"), KeyOffer(.drop, label: "drop"), KeyOffer(.duplicate, label: "duplicate"),
    KeyOffer(.hold, label: "hold"), KeyOffer(.reorder, label: "last"), KeyOffer(.delay, label: "delay"),
  ]
  private static let lookOffers = [
    KeyOffer(.cause, label: "cause", place: .help), KeyOffer(.enlarge, label: "large", place: .help),
    KeyOffer(.changeLook, label: "events, time or list", place: .help), KeyOffer(.zoomOut, .zoomIn, label: "zoom", place: .help),
  ]
  static let allOffers =
    (messageOffers + [KeyOffer.rows("messages", place: .help)] + lookOffers).map(\.asInTable)
    + [KeyOffer(.olderIndexes, .newerIndexes, label: "back and forward by a screenful", place: .help)]

  /// How much later a message arrives for each time that its key is pressed.
  private static let delayMicroseconds: UInt64 = 10_000

  private var cursor = ListCursor()
  /// The message that was pointed at; it stays selected while it is in flight.
  private var pointed: MessageNumber?
  private var underCursor: MessageNumber?
  /// Whether a person has chosen a row; until then the next message that can arrive is selected.
  private var hasMoved = false
  /// A message that has ended its way and is pointed at.
  private var past: MessageNumber?
  /// What the diagram's axis counts.
  private var scale = DiagramScale()
  /// Whether there is a list only.
  private var isList = false
  /// The first event that the diagram had room for.
  private var firstEvent = 1

  var selectedMessage: MessageNumber? { past ?? pointed ?? underCursor }

  mutating func handle(_ press: Press, _ scene: Scene) -> [Order]? {
    let steps = press.count ?? 1
    switch press.action {
    case .rowDown: select(by: steps, scene)
    case .rowUp: select(by: -steps, scene)
    case .deliver, .drop, .duplicate, .hold, .reorder, .delay:
      // What was acted on stays selected, wherever it now stands in the queue.
      (hasMoved, pointed) = (true, past == nil ? underCursor : pointed)
      return press.action.map { act($0, count: steps, scene) }
    case .cause: return selectCause(scene)
    case .changeLook: return changeLook()
    case .zoomIn: scale.zoom(by: steps)
    case .zoomOut: scale.zoom(by: -steps)
    case .olderIndexes: return [.seek(scene.run.cursor - steps * screenful(scene.run))]
    case .newerIndexes: return [.seek(scene.run.cursor + steps * screenful(scene.run))]
    default: return nil
    }
    return []
  }

  private func screenful(_ run: Run) -> Int { max((run.cursor - firstEvent) / 2, 1) }

  private mutating func changeLook() -> [Order] {
    switch (isList, scale.unit) {
    case (false, .events): scale.unit = .time
    case (false, .time): isList = true
    case (true, _):
      isList = false
      scale.unit = .events
    }
    let what = isList ? "a list of what is in flight" : scale.unit == .events ? "event after event" : "to scale in time"
    return [.say(Notice(text: "messages: \(what)", kind: .information))]
  }

  mutating func settle(_ run: Run) {
    let messages = run.messagesInFlight
    let numbers = messages.filter { !$0.isHeartbeat }.map(\.number)
    let rowCount = numbers.count + run.waitingWriteCount + (numbers.count < messages.count ? 1 : 0)
    // Who goes back to before it arrived has it in flight again.
    if let past, numbers.contains(past) { pointed = past }
    past = nil
    if !hasMoved { cursor.selected = run.firstArriving.flatMap { numbers.firstIndex(of: $0) } ?? 0 }
    if let pointed, let position = numbers.firstIndex(of: pointed) {
      cursor.selected = position
    } else {
      cursor.selected = min(cursor.selected, max(rowCount - 1, 0))
      pointed = nil
    }
    underCursor = numbers.indices.contains(cursor.selected) ? numbers[cursor.selected] : nil
  }
}

extension FlowPane {
  /// Moves on through the messages in the order of their arrival: those that have ended their way, then those in flight.
  private mutating func select(by steps: Int, _ scene: Scene) {
    let rows = FlowRow.rows(scene.view)
    let ended = isList ? [] : endedMessages(scene.run)
    let position = past.flatMap { ended.firstIndex(of: $0) } ?? ended.count + cursor.selected
    let target = max(position.addingReportingOverflow(steps).partialValue, 0)
    past = nil
    if target < ended.count { past = ended[target] } else { select(target - ended.count, of: rows) }
  }

  /// The messages in sight that have arrived or were lost, in that order.
  private func endedMessages(_ run: Run) -> [MessageNumber] {
    let messages = run.timeSpace(from: firstEvent).messages.compactMap { message in message.endEvent.map { (event: $0, message.number) } }
    return messages.sorted { $0 < $1 }.map(\.1)
  }

  private mutating func select(_ row: Int, of rows: [FlowRow]) {
    hasMoved = true
    cursor.move(to: row, count: rows.count)
    pointed = rows.indices.contains(cursor.selected) ? rows[cursor.selected].number : nil
    underCursor = pointed
  }

  private mutating func select(_ message: MessageNumber, _ scene: Scene) {
    let rows = FlowRow.rows(scene.view)
    past = nil
    if let row = rows.firstIndex(where: { $0.number == message }) { select(row, of: rows) } else { past = message }
  }

  /// Goes from a message to the one whose arrival led to it.
  private mutating func selectCause(_ scene: Scene) -> [Order] {
    guard let message = message(selectedMessage, scene) else { return [.problem("no message is selected")] }
    guard let cause = scene.run.cause(of: message.item) else {
      return [.problem("message \(message.number) has no message for its cause: event \(message.item.sentByEvent) sent it")]
    }
    select(cause.number, scene)
    return [.say(Notice(text: "message \(cause.number) led to message \(message.number)", kind: .information))]
  }

  private func message(_ number: MessageNumber?, _ scene: Scene) -> TimedMessage? { scene.messages.messages.first { $0.number == number } }
}

extension FlowPane {
  private func act(_ action: Action, count: Int, _ scene: Scene) -> [Order] {
    if let message = message(past, scene), let event = message.endEvent {
      // Enter leads to where it arrived; all else has come too late.
      if action == .deliver { return [.seek(event)] }
      return [.problem("message \(message.number) ended its way in event \(event); go back before it to change that")]
    }
    let rows = FlowRow.rows(scene.view)
    guard rows.indices.contains(cursor.selected) else {
      return [.problem("nothing is in flight; \(scene.keys.name(of: .propose)) proposes, \(scene.keys.name(of: .tick)) ticks")]
    }
    if case .write(let write) = rows[cursor.selected] {
      // A disk keeps the order: what waits before it is written first.
      if action == .deliver { return [.act(.persist(write.node), times: write.position + 1)] }
      return [.problem("a write can only reach its disk: \(scene.keys.name(of: .deliver))")]
    }
    return rows[cursor.selected].items.map { Self.order(action, $0, count: count) }
  }

  private static func order(_ action: Action, _ item: FlowItem, count: Int) -> Order {
    switch action {
    case .deliver:
      if let obstacle = item.obstacleText { return .problem("\(item.number) cannot arrive: \(obstacle)") }
      return .act(.deliver(item.number))
    case .drop: return .act(.drop(item.number))
    case .duplicate: return .act(.duplicate(item.number))
    case .hold: return .act(item.status == .held ? .release(item.number) : .hold(item.number))
    case .reorder: return .act(.reorder(item.number, .last))
    case .delay: return .act(.delay(item.number, microseconds: UInt64(min(count, 1000)) * delayMicroseconds))
    default: preconditionFailure("\(action.name) does nothing to a message")
    }
  }

  /// The first click on a message selects it, one on the selected message delivers it.
  mutating func click(_ target: Hit.Target, _ scene: Scene) -> [Order] {
    let rows = FlowRow.rows(scene.view)
    switch target {
    case .choice(let row) where rows.indices.contains(row):
      if scene.isFocused && past == nil && cursor.selected == row { return [.main(.deliver)] }
      past = nil
      select(row, of: rows)
    case .message(let number):
      if scene.isFocused && selectedMessage == number { return [.main(.deliver)] }
      select(number, scene)
    case .node(let node): return [.select(node)]
    default: return []
    }
    return [.focus(.flow)]
  }
}

extension FlowPane {
  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ scene: Scene) {
    let view = scene.view
    let heartbeats = view.flow.count { $0.isHeartbeat }
    var title = "In flight \(canvas.glyphs.middleDot) \(view.flow.count - heartbeats)"
    if heartbeats > 0 { title += " (\(heartbeats) heartbeat\(heartbeats == 1 ? "" : "s") folded)" }
    let rows = FlowRow.rows(view)
    let writes = view.rows.reduce(0) { $0 + $1.waitingWrites.count }
    if writes > 0 { title += ", \(writes) write\(writes == 1 ? " waits" : "s wait")" }
    let parts = parts(of: rect.height - 2, rows: rows.count, scene)
    let hidden = view.rows.count - DiagramLanes(view.rows.map(\.id), height: parts.diagram, selected: nil).nodes.count
    if parts.diagram > 0 && hidden > 0 { title += ", \(scene.keys.name(of: .enlarge)) shows \(counted(hidden, "more lane"))" }
    let note = parts.diagram > 0 ? noteText(width: rect.width - 8, canvas.glyphs, scene) : StyledText()
    let room = canvas.panel(.flow, StyledText(title, .title, .bold), note: note, isFocused: scene.isFocused, in: rect)
    if parts.diagram > 0 {
      var diagram = TimeSpaceDiagram(scene, scale: scale, selected: selectedMessage, selectedNode: scene.selectedNode)
      diagram.showsCauses = scene.isFocused
      firstEvent = diagram.draw(in: room.rows(0, count: parts.diagram), on: &canvas)
    }
    let below = room.rows(parts.diagram == 0 ? 0 : parts.diagram + 1)
    guard parts.list > 0 else { return }
    var cursor = cursor
    if let travel = scene.travel, let row = rows.firstIndex(where: { $0.number == travel.message }) { cursor.selected = row }
    FlowList(rows: rows, cursor: cursor, isSelected: past == nil, offers: offers).draw(in: below, on: &canvas, scene)
  }

  /// How many rows the diagram and the list get.
  private func parts(of height: Int, rows: Int, _ scene: Scene) -> (diagram: Int, list: Int) {
    let diagram = TimeSpaceDiagram.rows(nodeCount: scene.view.rows.count, of: height)
    // Who has not done anything yet wants to know what there is to do.
    let isFresh = rows == 0 && scene.isUntouched
    if isList || height < 3 || (isFresh && diagram == height) { return (0, height) }
    return (diagram, max(height - diagram - 1, 0))
  }

  /// The selected message in words, on the frame.
  private func noteText(width: Int, _ glyphs: GlyphSet, _ scene: Scene) -> StyledText {
    let rows = FlowRow.rows(scene.view)
    if selectedMessage == nil, rows.indices.contains(cursor.selected), case .write(let write) = rows[cursor.selected] {
      let text = "\(nodeName(write.node)) writes  \(write.text)   \(scene.keys.name(of: .deliver)) lets it reach the disk"
      return StyledText(glyphs.show(text).cut(toColumns: max(width, 0), ellipsis: glyphs.ellipsis), .text, .bold)
    }
    guard let message = message(scene.travel?.message ?? selectedMessage, scene) else { return StyledText() }
    let item = message.item
    let link =
      "\(item.number)  \(nodeName(item.sender)) \(glyphs.arrowRight) \(nodeName(item.message.to))  \(glyphs.show("\(item.message.kind)"))"
    let text = "  \(scene.run.text(of: item))"
    let room = max(width - link.columns, 0)
    return StyledText(link, .text, .bold) + StyledText(FlowList.cut(glyphs.show(text), toColumns: room, glyphs), .text)
  }
}
