import Narration
import Raft
import Runs
import Simulation
import TerminalUI
import TextFormats

/// Lists the actions of the current branch. On a branch that repeats another's actions, it also says what has changed.
struct ActionsOverlay: ListDialog {
  static let place: String = "the list of actions"
  static let allKeyHints: [KeyHintSpec] = [
    KeyHintSpec(.choose, label: "go there", place: .frame), KeyHintSpec(.skipAction, label: "skip it", place: .frame),
    KeyHintSpec(.shrinkRun, label: "shrink", place: .frame), KeyHintSpec(.close, label: "close", place: .frame),
    KeyHintSpec.rows("select", place: .bar), KeyHintSpec(.olderIndexes, .newerIndexes, label: "faults", place: .bar),
    KeyHintSpec(.reapplyActions, label: "repeat later actions", place: .bar), KeyHintSpec(.compareBranch, label: "compare", place: .bar),
    KeyHintSpec(.actions, label: "close", place: .help),
  ]
  static let bindings: [KeyBinding] = [
    KeyBinding(onTop: [.character("d")], .skipAction, "In the list of actions: repeat the run without the selected action."),
    KeyBinding(onTop: [.character("s")], .shrinkRun, "In the list of actions: shrink the run to the actions that a condition needs."),
    KeyBinding(onTop: [.character("r")], .reapplyActions, "In the list of actions: after going back and acting, repeat the later ones."),
  ]
  static let openingKey = OpeningKey(
    [.character("#")], .actions, .time, "actions",
    HelpText("List this run's actions, and see what happens without one", "You can also go to one, or shrink the run."),
    inSimulation: { _, run in
      run.settings.isRecorded ? [.problem(CommandFailure.needsSimulation.message)] : [.clearNotice, .open(ActionsOverlay())]
    })
  private static let timeWidth: Int = " 10000 ms".count

  let shape: DialogShape = .view(.actions, height: 12)
  var cursor = ListCursor()
  private var actions: [RunAction] = []
  /// For each of them, the nodes that its staging has left out.
  private var missedNodes: [[NodeID]] = []
  private var laterCount: Int = 0
  private var revision: Revision?
  private var shownPosition: RunPosition?
  /// The row of the last action up to the run's cursor.
  private var current: Int?

  init() {}

  var keyHints: [KeyHintSpec] {
    Self.allKeyHints.filter { hint in
      switch hint.actions.first {
      case .reapplyActions: laterCount > 0
      case .compareBranch: revision != nil
      default: true
      }
    }
  }

  mutating func follow(_ context: RenderContext) {
    guard let run = context.source.run, run.position != shownPosition else { return }
    shownPosition = run.position
    let rows = run.actionRows
    actions = rows.map { $0.action }
    missedNodes = rows.map { $0.missedNodes }
    laterCount = run.laterActions.count
    revision = run.revision
    let former = current
    current = actions.lastIndex { $0.event <= run.cursor }
    if current != former || cursor.selected >= actions.count { cursor.selected = current ?? 0 }
  }

  func rowCount(_ context: RenderContext) -> Int { actions.count }
  func choose(_ context: RenderContext) -> [ScreenAction] { withSelection { [.pause, .clearNotice, .seek($0.event)] } }

  func outcomes(_ context: RenderContext) -> [Action: [ScreenAction]] {
    [
      .skipAction: withSelection { [.line("skip \($0.event)")] }, .shrinkRun: [.line("shrink")], .reapplyActions: [.line("reapply")],
      .compareBranch: revision.map { [.compare($0.source)] } ?? [],
    ]
  }

  private func withSelection(_ act: (RunAction) -> [ScreenAction]) -> [ScreenAction] {
    actions.dropFirst(cursor.selected).first.map(act) ?? [.refuseKey("This branch has no actions.")]
  }

  /// A load's few faults lie far apart among its requests.
  mutating func handleOwnKey(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    guard press.action == .olderIndexes || press.action == .newerIndexes else { return nil }
    let isForward = press.action == .newerIndexes
    let faults = actions.indices.filter { !actions[$0].isRequest }
    let row = isForward ? faults.first { $0 > cursor.selected } : faults.last { $0 < cursor.selected }
    guard let row else { return [.refuseKey("There is no \(isForward ? "later" : "earlier") fault.")] }
    return select(row, context)
  }

  func content(in room: Size, _ context: RenderContext) -> DialogContent {
    var content = DialogContent(title: counted(actions.count, "action"), scrolling: .list)
    if let revision { content.header = [.paragraph(StyledText(revision.summary, .title, .bold))] }
    // There may be thousands of rows, so only those that can be in view get their text.
    content.body = Array(repeating: DialogLine(kind: .spacer), count: actions.count)
    let nearby = cursor.selected - room.height..<cursor.selected + room.height + 1
    for row in nearby.clamped(to: actions.indices) { content.body[row] = line(at: row, context).choosing(row, selected: cursor.selected) }
    if laterCount > 0 {
      let offer = "Press \(context.keys.name(of: .reapplyActions)) to repeat the \(counted(laterCount, "later action")) here."
      content.footer = [.paragraph(StyledText(offer, .explanation))]
    }
    content.buttons = [(.skipAction, "Skip it"), (.reapplyActions, "Repeat the later actions"), (.compareBranch, "Compare")]
    return content
  }

  private func line(at row: Int, _ context: RenderContext) -> DialogLine {
    let action = actions[row]
    let event = "\(action.event)".padded(toColumns: "\(actions[actions.count - 1].event)".count, .right)
    let time = action.timeText.padded(toColumns: Self.timeWidth, .right)
    let isFuture = action.event > context.cursor
    let command = StyledText(action.text(using: context.ui.names), isFuture ? .dim : .text, action.isRequest ? [] : .bold)
    let staging = missedNodes[row].isEmpty ? "" : "  dropped for \(nodeNames(missedNodes[row]))"
    return .row(StyledText("event \(event) \(time)  ", .dim) + command + StyledText(staging, .dim))
  }
}

extension RunAction {
  var isRequest: Bool {
    switch input {
    case .propose, .put, .read: true
    default: false
    }
  }
}
