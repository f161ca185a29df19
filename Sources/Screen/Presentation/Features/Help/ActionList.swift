import Explanations
import Raft
import Runs
import Simulation
import TerminalUI
import TextFormats

/// Builds the actions of the help from the tables of keys and commands.
struct ActionList {
  /// The rows that come first, by name. `#` marks the form that takes a node's number, and `:` a command.
  private static let essentials: [String] = [
    "propose", "next-wave", "forward", "play-pause", "#crash", "#restart", "kill-leader", "#contend", "partition", "fast-switch", "race",
    ":direct",
    ":new", "undo", "why", ":rules", ":slow", ":load",
  ]
  /// The keys of the help's first screen, most useful first. It shows as many as fit.
  private static let basics: [String] = [
    "propose", "next-wave", "previous-wave", "play-pause", "#crash", "partition", "why", "undo", ":rules", "command", "leave",
    "kill-leader",
    "#contend", "race", "forward", "back", "next-pane", "inspect", "legend",
  ]
  private static let groups: [KeyBinding.Group] = [.cluster, .network, .time, .view, .program]

  private let screen: ClusterScreen
  private let keys: KeyMap
  private let traits: SourceTraits
  private let section: HelpSection
  /// The keys that the focused pane or the lesson describes itself.
  private let ownHints: [KeyHintSpec]

  init(_ screen: ClusterScreen) {
    self.screen = screen
    keys = screen.keyMap
    traits = screen.session.source.traits
    let viewSection = screen.panes.focusedView.map {
      HelpSection(title: "In \($0.kind.place)", keyHints: screen.panes.viewKeyHints)
    }
    let paneSection = HelpSection(title: "In this pane", keyHints: screen.panes.keyHints, isFirst: false)
    section = viewSection ?? screen.modeKeys.help ?? paneSection
    ownHints = section.keyHints.filter { [keys] in !$0.isInKeyTable && !$0.actions.contains(where: keys.refusedActions.contains) }
  }

  var rows: [HelpRow] {
    var rest = Self.groups.flatMap { group in keys.bindings.filter { $0.group == group }.flatMap(rows(for:)) } + commandRows
    if !screen.isReadOnly { rest += HelpRow.happenings }
    var first: [HelpRow] = []
    for name in Self.essentials {
      guard let position = rest.firstIndex(where: { Self.essentialName(of: $0) == name }) else { continue }
      var row = rest.remove(at: position)
      row.section = "Start here"
      first.append(row)
    }
    let own = HelpRow.rows(for: ownHints, in: section.title, keys)
    return section.isFirst ? own + first + rest : first + own + rest
  }

  /// The keys of the focused view, pane or mode, those that the cluster's state calls for, and then the basic ones.
  private func firstScreen(from rows: [HelpRow]) -> [HelpRow] {
    let paneActions = section.isFirst ? [] : section.keyHints.filter { $0.place != .help }.flatMap { $0.actions }
    let sourceActions = (traits.footer ?? []).flatMap { $0.actions }.filter { $0 != .help }
    let repairs = MainKeyHints.repairs(screen.context()).flatMap { $0.actions }
    var chosen = section.isFirst ? rows.filter { $0.section == section.title } : []
    for name in (paneActions + sourceActions + repairs).map({ $0.name }) + Self.basics {
      guard let row = rows.first(where: { Self.essentialName(of: $0) == name }), !row.label.isEmpty else { continue }
      if !chosen.contains(where: { $0.label == row.label }) { chosen.append(row) }
    }
    return chosen
  }

  private static func essentialName(of row: HelpRow) -> String {
    if case .atNodes = row.kind { return "#" + row.name }
    return row.label == ":" + row.name ? row.label : row.name
  }

  /// The row of a key, followed by its form with a node's number if it has one.
  private func rows(for binding: KeyBinding) -> [HelpRow] {
    let action = binding.action
    let isRefused = screen.isReadOnly ? traits.refusal(of: binding) != nil : keys.refusedActions.contains(action)
    if isRefused || ownHints.contains(where: { $0.actions.contains(action) }) { return [] }
    let pane = screen.panes.focus.pane
    let worksHere = binding.panes?.contains(pane) ?? true
    let keysHere = binding.keys.filter { keys.action(for: $0, among: ownHints) == nil && keys.action(for: $0, in: pane) == action }
    let help = traits.help[action] ?? binding.helpText
    let screenActions: [ScreenAction] = [keysHere.first.map { .key($0) } ?? .main(action)]
    let preview = preview(of: action)
    var row = HelpRow(
      kind: .action(screenActions), section: binding.group.rawValue,
      label: (worksHere ? keysHere : binding.keys).map(KeyName.text).joined(separator: " "),
      text: help.summary + (worksHere ? "" : binding.placeText), note: command(of: action, preview), detail: help.text, name: action.name,
      keywords: binding.hint + " " + HelpSearch.keywords(of: action.name))
    guard action.takesNodes, !screen.isReadOnly, let summary = help.summaryAbout else { return [row] }
    let numbered = numberedRow(like: row, action, key: keysHere.first.map(KeyName.text), more: help.more, summary: summary)
    row.kind = .atSelection(screenActions)
    if action != .contend { row.text = summary(nodeName(node(in: preview))) }
    return [row, numbered]
  }

  private func numberedRow(
    like plain: HelpRow, _ action: Action, key: String?, more: [String], summary: @escaping @Sendable (String) -> String
  ) -> HelpRow {
    let example = exampleNodes(for: action)
    let number = example.map { "\($0)" }.joined()
    let isForSeveral = action == .contend
    var row = plain
    row.kind = .atNodes(action, key: key ?? "", example: number, summary: summary)
    row.label = key.map { number + $0 } ?? ""
    row.text = summary(isForSeveral ? "any nodes" : "any node") + ", by number"
    row.note = ""
    let advice = "Type \(isForSeveral ? "any nodes' numbers" : "any node's number") before the key, or run this to be asked."
    row.detail = "\(row.label): " + HelpText(summary: summary(nodeNames(example)), more: more + [advice]).text
    return row
  }

  /// The nodes that stand for any node: S4, or S2 and S4, in a cluster of five.
  private func exampleNodes(for action: Action) -> [NodeID] {
    let nodes = screen.session.source.nodeIDs.prefix(4)
    guard let last = nodes.last else { return [] }
    guard action == .contend, let other = nodes.dropLast().prefix(2).last else { return [last] }
    return [other, last]
  }

  /// What a key that acts on the cluster would do now.
  private func preview(of action: Action) -> ScreenAction? {
    guard let intervene = ScreenKey.all.first(where: { $0.binding.action == action })?.intervene else { return nil }
    return screen.session.interventions(for: KeyPress(key: .enter, action: action)).flatMap { intervene($0).first }
  }

  /// The node that a key acts on. Restarting prefers one that is down, and a request one that is running.
  private func node(in preview: ScreenAction?) -> NodeID {
    if case .apply(.restart(let node), _)? = preview { return node }
    if case .apply(.campaign(let node), _)? = preview { return node }
    if case .push(let dialog)? = preview, let node = dialog.unwrapped(as: PromptOverlay.self)?.node { return node }
    return screen.session.selection.node
  }

  private func command(of action: Action, _ preview: ScreenAction?) -> String {
    switch preview {
    case .apply(let input, _)?: return ":\(Command(for: input))"
    case .perform(let command, _)?: return ":\(command)"
    default: return ScreenVerb.named(action.name).map { ":" + $0.name } ?? ""
    }
  }

  private var commandRows: [HelpRow] {
    let verbs = screen.isReadOnly ? [] : Verbs.all.filter { $0.name != Command.recorded.name }
    let keyNames = Set(keys.bindings.filter { $0.group != .overlays }.map { $0.action.name })
    let screenVerbs = ScreenVerb.all.filter { verb in
      let hasKey = keyNames.contains(verb.name)
      let lacksRealNodes = verb.needsRealNodes && screen.session.live == nil
      return verb.isAvailable(screen.session.source) && !hasKey && !lacksRealNodes
    }
    return verbs.map {
      Self.row(name: $0.name, usage: $0.usage, help: HelpText(summary: $0.help.asSentence), in: "Commands for the cluster")
    }
      + screenVerbs.map { Self.row(name: $0.name, usage: $0.usage, help: $0.help, in: "Commands for the program") }
  }

  /// Enter runs a command that needs no arguments. For any other, it opens the palette with the name filled in.
  private static func row(name: String, usage: String, help: HelpText, in section: String) -> HelpRow {
    let arguments = usage.dropFirst(name.count + 1)
    // Without its optional words, a command such as `play` would not do what its row says.
    let needsArguments = !arguments.isEmpty && (arguments.first != "[" || Verbs.named(name) != nil)
    let action: ScreenAction = needsArguments ? .open(PromptOverlay(.command, text: name + " ")) : .line(name)
    return HelpRow(
      kind: .action([action]), section: section, label: ":" + name, text: help.summary, detail: ":\(usage)\n\(help.text)",
      name: name, keywords: name == Command.leave.name ? "" : HelpSearch.keywords(of: name), isCommandAtNode: arguments.hasPrefix("NODE"))
  }
}

extension ActionList {
  /// Opens the help at one of its parts. Over a dialog or a race, it lists the keys of that.
  func help(at part: HelpRow.Part = .actions, term: String? = nil) -> ScreenAction {
    if part == .actions, let name = screen.topOverlayName, let keyHints = screen.coverKeyHints {
      return .open(HelpOverlay(dialog: name, keyHints, keys))
    }
    let nodes = screen.session.run?.nodeIDs ?? []
    let rows = rows
    var help = HelpOverlay(rows + HelpRow.legend + HelpRow.glossary, nodes: nodes, at: part, term: term)
    if part == .actions { help.begin(with: firstScreen(from: rows), title: section.isFirst ? section.title : "Keys for now") }
    return .open(help)
  }

  /// Explains a glossary term or a rule.
  func explanation(of word: String) -> ScreenAction {
    guard let entry = Glossary.entry(for: word) else {
      let near = Glossary.suggestions(for: word).prefix(5).joined(separator: ", ")
      return .problem("\"\(word)\" is not in the glossary" + (near.isEmpty ? "" : "; similar terms: \(near)"))
    }
    if Glossary.entries.contains(entry) { return help(at: .glossary, term: entry.word) }
    var text = entry.text
    for rule in entry.rules(fastPath: screen.session.run?.settings.fastPath ?? false) { text += "\n\n\(rule.citation)" }
    if !entry.related.isEmpty { text += "\n\nSee also: \(entry.related.joined(separator: ", "))" }
    return .open(TextOverlay(title: entry.word, text: text))
  }
}
