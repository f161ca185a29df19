import ClusterView
import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

/// The sequence diagram. While it has the focus, the selected message's row is unfolded and keys act on that message.
struct MessagesPane: Component, Hashable {
  static let place: String = "the messages"
  private static let messageOffers: [KeyOffer] = [
    KeyOffer(.deliver, label: "deliver"), KeyOffer(.drop, label: "drop"), KeyOffer(.duplicate, label: "duplicate"),
    KeyOffer(.hold, label: "hold"), KeyOffer.rows("select"), KeyOffer(.reorder, label: "last", place: .help),
    KeyOffer(.delay, label: "delay", place: .help),
  ]
  private static let viewOffers: [KeyOffer] = [
    KeyOffer(.cause, label: "cause", place: .help), KeyOffer(.enlarge, label: "enlarge", place: .help),
    KeyOffer(.changeLook, label: "unfold all"), KeyOffer(.zoomOut, .zoomIn, label: "zoom", place: .help),
  ]
  static let allOffers: [KeyOffer] =
    (messageOffers + viewOffers).map(\.asInTable) + [
      KeyOffer(.olderIndexes, .newerIndexes, label: "Go back or forward by a page.", place: .help)
    ]
  private static let delayStepMicroseconds: UInt64 = 10_000
  private static let pageEventCount: Int = 20

  /// What the user selected. Nil selects whatever arrives next.
  private var chosen: SequenceItem?
  private var next: SequenceItem?
  private var mode: SequenceLines.Mode = .grouped
  private var isDense: Bool = false

  private var selected: SequenceItem? { chosen ?? next }
  var selectedMessage: MessageNumber? { if case .message(let number)? = selected { number } else { nil } }

  var offers: [KeyOffer] {
    var offers: [KeyOffer] = Self.allOffers
    guard let position = offers.firstIndex(where: { $0.actions == [.changeLook] }) else { return offers }
    offers[position].label = mode == .grouped ? "unfold all" : mode == .unfolded ? "queue" : "fold"
    return offers
  }

  mutating func select(_ number: MessageNumber?) { chosen = number.map { .message($0) } }

  mutating func settle(_ run: Run) {
    let pending: [MessageNumber] = run.messagesInFlight.map(\.number)
    if case .message(let number)? = chosen, pending.contains(number) {
      // A message stays selected while it is in flight.
    } else {
      chosen = nil
    }
    let writer: NodeID? = run.cluster.nodes.first { !$0.waitingWrites.isEmpty }?.id
    next = run.firstArriving.map { .message($0) } ?? writer.map { .write($0, position: 0) } ?? pending.first.map { .message($0) }
  }

  mutating func handle(_ press: Press, _ scene: Scene) -> [Order]? {
    let steps: Int = press.count ?? 1
    switch press.action {
    case .rowDown: move(by: steps, scene.cluster)
    case .rowUp: move(by: -steps, scene.cluster)
    case .deliver, .drop, .duplicate, .hold, .reorder, .delay:
      chosen = selected
      return press.action.map { act($0, count: steps, scene) }
    case .cause: return selectCause(scene)
    case .changeLook: mode = mode == .grouped ? .unfolded : mode == .unfolded ? .queue : .grouped
    case .zoomIn: if isDense { isDense = false } else { mode = .unfolded }
    case .zoomOut: if mode == .grouped { isDense = true } else { mode = .grouped }
    case .olderIndexes: return [.seek(scene.cursor - steps * Self.pageEventCount)]
    case .newerIndexes: return [.seek(scene.cursor + steps * Self.pageEventCount)]
    default: return nil
    }
    return []
  }

  /// The first click on a message selects it, and the second delivers it.
  mutating func click(_ target: Hit.Target, _ scene: Scene) -> [Order] {
    let item: SequenceItem
    switch target {
    case .message(let number): item = .message(number)
    case .write(let node, let position): item = .write(node, position: position)
    case .node(let node): return [.select(node)]
    default: return []
    }
    if scene.isFocused && selected == item { return [.main(.deliver)] }
    chosen = item
    return [.focus(.messages)]
  }

  private mutating func move(by steps: Int, _ view: ClusterView) {
    let items: [SequenceItem] = SequenceLines(view, mode: mode == .queue ? .queue : .unfolded).lines.flatMap(\.items)
    guard !items.isEmpty else { return }
    let position: Int = selected.flatMap(items.firstIndex) ?? items.count
    chosen = items[min(max(position + steps, 0), items.count - 1)]
  }

  private func message(in view: ClusterView) -> MessageView? {
    view.sequence.lazy.compactMap(\.group).flatMap(\.messages).first { $0.number == selectedMessage }
  }

  private mutating func selectCause(_ scene: Scene) -> [Order] {
    guard let message = message(in: scene.cluster) else { return [.problem("No message is selected.")] }
    guard case .delivered(let cause)? = scene.run.record(of: message.sentIn)?.facts.first else {
      return [.problem("Message \(message.number) was caused by event \(message.sentIn), not by another message.")]
    }
    chosen = .message(cause.number)
    return [.say(Notice(text: "Message \(cause.number) caused message \(message.number).", kind: .information))]
  }

  private func act(_ action: Action, count: Int, _ scene: Scene) -> [Order] {
    if case .write(let node, let position)? = selected {
      // A disk writes in order, so the earlier writes complete too.
      if action == .deliver { return [.act(.persist(node), times: position + 1)] }
      return [.problem("A write can only be completed. Press \(scene.keys.name(of: .deliver)).")]
    }
    guard let message = message(in: scene.cluster) else {
      return [.problem("Nothing is in flight. Press \(scene.keys.name(of: .propose)) to propose or \(scene.keys.name(of: .tick)) to tick.")]
    }
    if let event = message.endedIn {
      return action == .deliver ? [.seek(event)] : [.problem("Message \(message.number) ended in event \(event). Go back to change that.")]
    }
    switch action {
    case .deliver:
      let obstacle: String? = scene.view.flow.first { $0.number == message.number }?.obstacleText
      return [obstacle.map { .problem("Message \(message.number) cannot arrive: \($0).") } ?? .act(.deliver(message.number))]
    case .drop: return [.act(.drop(message.number))]
    case .duplicate: return [.act(.duplicate(message.number))]
    case .hold: return [.act(message.status == .held ? .release(message.number) : .hold(message.number))]
    case .reorder: return [.act(.reorder(message.number, .last))]
    default: return [.act(.delay(message.number, microseconds: UInt64(min(count, 1000)) * Self.delayStepMicroseconds))]
    }
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ scene: Scene) {
    var drawing: SequenceDrawing = SequenceDrawing(scene)
    (drawing.mode, drawing.selected, drawing.allowsSpacers) = (mode, scene.isFocused ? selected : nil, !isDense)
    drawing.drawPane(in: rect, isFocused: scene.isFocused, on: &canvas)
  }
}

extension SequenceDrawing {
  init(_ scene: Scene) {
    self.init(view: scene.cluster, names: scene.names, prefersNames: scene.prefersNames, travel: scene.travel, highlights: scene.highlights)
  }
}
