import ClusterView
import Explanations
import Pictures
import Raft
import Runs
import Simulation
import TerminalUI

/// Shows the messages as a sequence diagram. While the pane has the focus, the selected message is drawn on its own line, and key presses
/// apply to that message.
struct MessagesPane: PaneContent {
  private static let messageKeyHints: [KeyHintSpec] = [
    KeyHintSpec(.deliver, label: "deliver"), KeyHintSpec(.drop, label: "drop"), KeyHintSpec(.duplicate, label: "duplicate"),
    KeyHintSpec(.hold, label: "hold"), KeyHintSpec.rows("select"), KeyHintSpec(.reorder, label: "last", place: .help),
    KeyHintSpec(.delay, label: "delay", place: .help),
  ]
  private static let viewKeyHints: [KeyHintSpec] = [
    KeyHintSpec(.cause, label: "cause", place: .help), KeyHintSpec(.enlarge, label: "enlarge", place: .help),
    KeyHintSpec(.changeLook, label: "unfold all"), KeyHintSpec(.zoomOut, .zoomIn, label: "zoom", place: .help),
  ]
  private static let allKeyHints: [KeyHintSpec] =
    (messageKeyHints + viewKeyHints).map { $0.listedInKeyTable } + [
      KeyHintSpec(.olderIndexes, .newerIndexes, label: "Go back or forward by a page.", place: .help)
    ]
  private static let delayStepMicroseconds: UInt64 = 10_000
  private static let pageEventCount: Int = 20

  /// The message or disk write that the user selected. If nil, the selection defaults to whichever is due next.
  private var chosen: SequenceItem?
  private var next: SequenceItem?
  /// The message to select once the chosen one has been dropped or delivered.
  private var successor: MessageNumber?
  /// The event of the past message that the user went to. The message stays selected there.
  private var visitedEvent: Int?
  private var mode: SequenceLines.Mode = .grouped
  private var isDense: Bool = false
  private var heldMessages: [MessageNumber] = []
  /// Nil unless the run is simulated.
  private var pendingMessages: [MessageNumber]?

  private var selected: SequenceItem? { chosen ?? next }
  var selectedMessage: MessageNumber? { if case .message(let number)? = selected { number } else { nil } }

  var keyHints: [KeyHintSpec] {
    var keyHints: [KeyHintSpec] = Self.allKeyHints
    if let selectedMessage, pendingMessages?.contains(selectedMessage) == false {
      keyHints[0].label = "go to it"
    }
    if pendingMessages != nil && selected == nil {
      for position in Self.messageKeyHints.indices where !keyHints[position].actions.contains(.rowDown) { keyHints[position].place = .help }
    }
    let isHeld = heldMessages.contains { $0 == selectedMessage }
    if isHeld, let position = keyHints.firstIndex(where: { $0.actions == [.hold] }) { keyHints[position].label = "release" }
    guard let position = keyHints.firstIndex(where: { $0.actions == [.changeLook] }) else { return keyHints }
    keyHints[position].label = mode == .grouped ? "unfold all" : mode == .unfolded ? "queue" : "fold"
    return keyHints
  }

  mutating func select(_ number: MessageNumber?) { chosen = number.map { .message($0) } }

  mutating func revalidateSelection(_ run: Run) {
    let pending: [MessageNumber] = run.messagesInFlight.map { $0.number }
    pendingMessages = pending
    heldMessages = run.messagesInFlight.filter { $0.isHeld }.map { $0.number }
    let neighbour = successor.take().flatMap { pending.contains($0) ? $0 : nil }
    if visitedEvent != run.cursor { visitedEvent = nil }
    if case .message(let number)? = chosen, pending.contains(number) || visitedEvent != nil {
      // A message stays selected while it is in flight.
    } else if let neighbour {
      chosen = .message(neighbour)
    } else {
      chosen = nil
    }
    let writer: NodeID? = run.cluster.nodes.first { !$0.waitingWrites.isEmpty }?.id
    next = run.firstArriving.map { .message($0) } ?? writer.map { .write($0, position: 0) } ?? pending.first.map { .message($0) }
  }

  mutating func handle(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    let steps: Int = press.count ?? 1
    switch press.action {
    case .deliver where !context.source.traits.isSimulated, .cause where !context.source.traits.isSimulated:
      return [message(in: context.cluster).map { .seek($0.sentIn) } ?? .problem("No message is selected.")]
    case .rowDown: move(by: steps, context.cluster)
    case .rowUp: move(by: -steps, context.cluster)
    case .deliver, .drop, .duplicate, .hold, .reorder, .delay:
      let leavesOrderOfDelivery = press.action == .drop || (press.action == .deliver && selected != next)
      chosen = selected
      successor = leavesOrderOfDelivery ? neighbour(in: context.cluster) : nil
      visitedEvent = press.action == .deliver ? message(in: context.cluster)?.endedIn : nil
      return press.action.map { screenActions($0, count: steps, context) }
    case .cause: return selectCause(context)
    case .changeLook: mode = mode == .grouped ? .unfolded : mode == .unfolded ? .queue : .grouped
    case .zoomIn: if isDense { isDense = false } else { mode = .unfolded }
    case .zoomOut: if mode == .grouped { isDense = true } else { mode = .grouped }
    case .olderIndexes: return [.seek(context.cursor - steps * Self.pageEventCount)]
    case .newerIndexes: return [.seek(context.cursor + steps * Self.pageEventCount)]
    default: return nil
    }
    return []
  }

  /// The first click on a message selects it, and the second delivers it.
  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] {
    let item: SequenceItem
    switch target {
    case .message(let number): item = .message(number)
    case .write(let node, let position): item = .write(node, position: position)
    case .node(let node): return [.select(node)]
    default: return []
    }
    if context.ui.isFocused && selected == item { return [.main(.deliver)] }
    chosen = item
    return [.focus(.messages)]
  }

  private func items(_ view: ClusterView) -> [SequenceItem] {
    SequenceLines(view, mode: mode == .queue ? .queue : .unfolded).lines.flatMap { $0.items }
  }

  /// The pending message below the selected one, or else above it. Those of its own fan come first.
  private func neighbour(in view: ClusterView) -> MessageNumber? {
    let pending = Set(view.messages.map { $0.number })
    var numbers: [MessageNumber] = []
    for case .message(let number) in items(view) where pending.contains(number) { numbers.append(number) }
    guard let position = numbers.firstIndex(where: { $0 == selectedMessage }) else { return nil }
    let nearest = Array(numbers[(position + 1)...]) + numbers[..<position].reversed()
    let fan = view.sequence.lazy.compactMap { $0.group?.messages.map { $0.number } }.first { $0.contains(numbers[position]) } ?? []
    return nearest.first { mode != .queue && fan.contains($0) } ?? nearest.first
  }

  private mutating func move(by steps: Int, _ view: ClusterView) {
    let items: [SequenceItem] = items(view)
    guard !items.isEmpty else { return }
    let position: Int = selected.flatMap(items.firstIndex) ?? items.count
    chosen = items[min(max(position + steps, 0), items.count - 1)]
  }

  private func message(in view: ClusterView) -> MessageView? {
    view.sequence.lazy.compactMap { $0.group }.flatMap { $0.messages }.first { $0.number == selectedMessage }
  }

  private mutating func selectCause(_ context: RenderContext) -> [ScreenAction] {
    guard let message = message(in: context.cluster) else { return [.problem("No message is selected.")] }
    guard let cause = context.source.message(deliveredIn: message.sentIn) else {
      return [.problem("Message \(message.number) was caused by event \(message.sentIn), not by another message.")]
    }
    chosen = .message(cause)
    return [.showNotice(Notice(text: "Message \(cause) caused message \(message.number).", kind: .information))]
  }

  private func screenActions(_ action: Action, count: Int, _ context: RenderContext) -> [ScreenAction] {
    if case .write(let node, let position)? = selected {
      // A disk completes writes in order, so completing the selected write also completes those queued before it.
      if action == .deliver { return [.apply(.persist(node), times: position + 1)] }
      return [.problem("This is a disk write, not a message. To complete it, press \(context.keys.name(of: .deliver)).")]
    }
    guard let message = message(in: context.cluster) else {
      return [
        .problem("Nothing is in flight. Press \(context.keys.name(of: .propose)) to propose or \(context.keys.name(of: .tick)) to tick.")
      ]
    }
    if let event = message.endedIn {
      return action == .deliver
        ? [.seek(event)] : [.problem("Message \(message.number) was delivered or lost in event \(event). Step back to change that.")]
    }
    switch action {
    case .deliver:
      let obstacle: String? = context.source.obstacle(toMessage: message.number)
      return [obstacle.map { .problem("Message \(message.number) cannot arrive: \($0).") } ?? .apply(.deliver(message.number))]
    case .drop: return [.apply(.drop(message.number))]
    case .duplicate: return [.apply(.duplicate(message.number))]
    case .hold: return [.apply(message.status == .held ? .release(message.number) : .hold(message.number))]
    case .reorder: return [.apply(.reorder(message.number, .last))]
    default: return [.apply(.delay(message.number, microseconds: UInt64(min(count, 1000)) * Self.delayStepMicroseconds))]
    }
  }

  func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    var drawing = SequenceDrawing(context)
    drawing.mode = mode
    drawing.selected = context.ui.isFocused ? selected : nil
    drawing.allowsSpacers = !isDense
    canvas.hit(rect, .pane(.messages))
    canvas.paint { drawing.drawPane(in: rect, isFocused: context.ui.isFocused, on: &$0) }
  }
}

extension SequenceDrawing {
  init(_ context: RenderContext) {
    self.init(view: context.cluster, enlargeKey: context.keys.name(of: .enlarge), nameOfKind: context.ui.names.name(of:))
    prefersNames = context.ui.prefersNames
    isTechnical = context.ui.viewer.showsMessageDetails
    time = context.ui.time
    highlights = context.ui.highlights
  }
}
