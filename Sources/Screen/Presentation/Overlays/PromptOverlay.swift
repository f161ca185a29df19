import Raft
import RaftSession
import RaftSimulation
import TerminalUI

/// A text prompt at the bottom of the screen. Command completions appear above it.
struct PromptOverlay: PromptDialog {
  static let place = "a prompt"
  static let allKeyHints: [KeyHintSpec] = []

  enum Kind: Hashable, Sendable {
    /// A value to propose at a node.
    case propose(NodeID)
    /// A key to read at a node.
    case read(NodeID)
    /// The nodes at which to perform an action.
    case nodes(Action)
    case command
    /// The file for a command, such as `export svg`.
    case fileName(command: String)
    /// A string to search for in the events.
    case search
    /// The name to put on a hand-in.
    case studentName
  }

  let kind: Kind
  /// Whether Tab goes on to choose the nodes that a proposal reaches.
  var offersStaging: Bool = false
  private var editor: LineEditor
  /// The default answer, used if the input is empty.
  private let suggestion: String
  /// The syntax of the command that the prompt was opened for.
  private let usage: String?
  /// What to do once the run has been saved.
  var onceSaved: [ScreenAction] = []
  /// Why the last answer failed.
  var problem: String?
  private var completer: @Sendable (String, any EventSource) -> [Completion] = { _, _ in [] }

  private static let completionCountMax = 8
  private static let completionsWidth: Int = 90

  init(_ kind: Kind, suggestion: String = "", text: String = "", usage: String? = nil) {
    self.kind = kind
    self.usage = usage
    self.suggestion = suggestion
    editor = LineEditor(text: text)
  }

  static var saving: PromptOverlay { PromptOverlay(.fileName(command: "save"), suggestion: "run.fastraft") }

  /// Provides the command history and the source of completions.
  mutating func prepare(history: [String], completer: @escaping @Sendable (String, any EventSource) -> [Completion]) {
    if case .fileName = kind { return }
    editor = LineEditor(text: editor.text, history: history)
    self.completer = completer
  }

  var shape: DialogShape {
    if kind == .studentName { return .name }
    return .prompt(width: problem == nil ? Self.completionsWidth : .max)
  }

  var backdrop: Backdrop { kind == .command ? .dimmed : .visible }

  /// The node that will get the request.
  var node: NodeID? {
    switch kind {
    case .propose(let node), .read(let node): node
    default: nil
    }
  }

  var keyHints: [KeyHintSpec] {
    let ends = [KeyHintSpec(fixed: "Enter", label: submitLabel), KeyHintSpec(fixed: "Esc", label: "close")]
    if case .propose = kind, offersStaging { return [ends[0], KeyHintSpec(fixed: "Tab", label: "send to chosen nodes only"), ends[1]] }
    return kind == .command
      ? [ends[0], KeyHintSpec(fixed: "Tab", label: "complete"), KeyHintSpec(fixed: "↑", label: "history"), ends[1]] : ends
  }

  private var submitLabel: String {
    switch kind {
    case .propose: "propose"
    case .read: "read"
    case .nodes, .command: "run"
    case .fileName: "save"
    case .search: "search"
    case .studentName: "save the hand-in"
    }
  }

  /// The prompt that is shown before the user's input.
  private var label: String {
    switch kind {
    case .propose(let node): "propose at S\(node): "
    case .read(let node): "read at S\(node), key: "
    case .nodes(.contend): "Which nodes? "
    case .nodes: "Which node? "
    case .command: ":"
    case .fileName(let command): ":\(command) "
    case .search: "/"
    case .studentName: "Your name: "
    }
  }

  private func completions(in source: any EventSource) -> [Completion] {
    kind == .command ? completer(editor.textBeforeCursor, source) : []
  }

  mutating func handleOwnKey(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    if press.key == .tab, case .propose(let node) = kind, offersStaging, let run = context.source.run {
      return [.close, .open(StagingOverlay(at: node, proposing: answer, in: run))]
    }
    if press.key == .tab {
      if case .fileName = kind { editor.replace(with: answer) }
      if let best = completions(in: context.source).first { editor.replace(with: best.text) }
      return []
    }
    if case .paste(let text) = press.key, kind == .command, let question = question(pasted: text) { return [.close, .open(question)] }
    return nil
  }

  mutating func edit(_ press: KeyPress) {
    problem = nil
    _ = editor.handle(press.key)
  }

  /// Asks for confirmation before running a multi-line paste, because the user may not know what is in the clipboard. Returns nil for a
  /// single line, which is inserted as text.
  private func question(pasted text: String) -> ConfirmationOverlay? {
    let before = editor.textBeforeCursor
    let lines = (before + text + editor.text.dropFirst(before.count)).split(whereSeparator: { $0.isNewline }).map(String.init)
      .filter { !$0.allSatisfy { $0.isWhitespace } }
    guard lines.count > 1 else { return nil }
    let shown = lines.prefix(8).map { "  " + ($0.count > 60 ? $0.prefix(59) + "…" : $0) }
    let more = lines.count > shown.count ? ["  and \(lines.count - shown.count) more"] : []
    return ConfirmationOverlay("Run \(lines.count) pasted lines?", shown + more, yes: "run", [.lines(lines)])
  }

  private var answer: String { editor.text.isEmpty ? suggestion : editor.text }

  func submit(_ context: RenderContext) -> [ScreenAction] {
    switch kind {
    case .propose(let node): return [.apply(.propose(node: node, value: answer))]
    case .read(let node): return [.apply(.read(node: node, key: answer))]
    case .nodes(let action): return [.atNodes(action, NodeNumber.nodes(mentionedIn: answer, among: context.source.nodeIDs))]
    case .studentName: return [.handIn(student: answer)]
    case .search: return [.search(answer)]
    case .command: return answer.isEmpty ? [] : run(answer)
    case .fileName(let command): return run("\(command) \(answer)")
    }
  }

  private func run(_ line: String) -> [ScreenAction] {
    let verb = line.utf8.split(separator: UInt8(ascii: " ")).first.map { String(decoding: $0, as: UTF8.self).lowercased() }
    guard verb == "save" || verb == "export" else { return [.remember(line), .line(line)] }
    return [.remember(line), .clearNotice, .line(line), .keepForRetry(AnyDialog(self))]
  }

  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] {
    let completions = completions(in: context.source)
    if case .choice(let number) = target, completions.indices.contains(number) { editor.replace(with: completions[number].text) }
    return []
  }

  func content(in room: Size, _ context: RenderContext) -> DialogContent {
    let input = DialogLine(kind: .input(editor, suggestion: suggestion), cells: [StyledText(" " + label)])
    return DialogContent(title: kind == .studentName ? "Your name" : "", body: linesAbove(in: room, context), footer: [input])
  }

  private func linesAbove(in room: Size, _ context: RenderContext) -> [DialogLine] {
    if let problem { return [DialogLine(cells: [StyledText(problem, .warning)], margin: 1)] }
    let completions = completions(in: context.source).prefix(Self.completionCountMax)
    let lines = completions.prefix(max(room.height - 2, 0)).enumerated().map { row, completion in
      let text = StyledText(" " + completion.text.padded(toColumns: 28), row == 0 ? .match : .suggestion)
      return DialogLine.row(text + StyledText(" " + completion.help, .dim), target: .choice(row))
    }
    if let usage { return lines + [.row(StyledText(" Usage: " + usage, .explanation))] }
    if completions.isEmpty { return [] }
    return lines + [DialogLine(kind: .hints([KeyHintSpec(fixed: "Tab", label: "complete")]), margin: 1)]
  }
}
