import ClusterView
import ClusterViewBuilder
import Explanations
import Narration
import Raft
import Runs
import Simulation
import TerminalUI

/// Shows the ``Account`` of a request, a node or an index: what happened to it, where it stands, and what would help.
struct WhyNotOverlay: ListDialog {
  static let place = "what is missing"
  static let allKeyHints =
    [
      KeyHintSpec(.nextPane, label: "next subject"), KeyHintSpec(.choose, label: "do it"),
      KeyHintSpec(.rowDown, .rowUp, .columnLeft, .columnRight, .previousPane, label: "next subject", place: .help),
    ] + KeyHintSpec.view(openedBy: .whyNot)
  static let openingKey = OpeningKey(
    [.character("W")], .whyNot, .view, "why not",
    "Explain why a value is lost or waiting, or what is blocking an election or the fast track."
  ) { context in
    guard let run = context.source.run else { return WhyOverlay.openingKey.screenActions(context) }
    if let refusal = context.refusal(of: .whyNot) { return refusal }
    guard context.isNodeNamed else { return [.open(WhyNotOverlay(run, context))] }
    return [.open(WhyNotOverlay(about: .goal(.elect(context.ui.selectedNode)), in: run, context))]
  }

  /// The view shows only so many of the latest happenings, to leave room for what would help.
  private static let pastCountMax: Int = 3
  /// The same for a request that has ended, whose past is most of the answer.
  private static let endedPastCountMax: Int = 6
  private static let marginWidth: Int = "Before  ".count

  private var subjects: [Account.Subject]
  private var names: [String]
  /// The answer about the selected subject. Each takes a search, so the others wait until they are selected.
  private var account: Account
  /// Whether the user has picked the subject. Until then, the most pressing one is shown.
  private var hasChosen: Bool = false
  /// What the answers were made for.
  private var asked: (place: Bookmark, node: NodeID, newsEvent: Int?)
  let shape: DialogShape = .view(.explanation, height: 13)
  var cursor = ListCursor()

  /// - Parameter kept: A subject to stay with, so that the user sees it happen.
  private init(_ run: Run, keeping kept: Account.Subject? = nil, _ context: RenderContext) {
    let open = Self.subjects(in: run, context)
    let selected = kept ?? open[0]
    subjects = open.contains(selected) ? open : [selected] + open
    names = subjects.map(run.name)
    account = Account(of: selected, in: run)
    asked = (run.bookmark, context.ui.selectedNode, context.news?.lead.event)
    cursor.selected = subjects.firstIndex(of: selected) ?? 0
  }

  init(about subject: Account.Subject, in run: Run, _ context: RenderContext) {
    self.init(run, keeping: subject, context)
    hasChosen = true
  }

  private static func subjects(in run: Run, _ context: RenderContext) -> [Account.Subject] {
    run.whySubjects(about: context.ui.selectedNode, following: context.followed?.life.id)
  }

  mutating func follow(_ context: RenderContext) {
    guard let run = context.source.run else { return }
    if asked.node != context.ui.selectedNode { self = WhyNotOverlay(run, context) }
    // A search for every tick and heartbeat would stall a run that is playing.
    let isQuiet = (context.ui.isPlaying || run.isAtLiveHead) && asked.newsEvent == context.news?.lead.event
    guard run.bookmark != asked.place, !isQuiet else { return }
    let selected = subjects[cursor.selected]
    let isStillOpen = Self.subjects(in: run, context).contains(selected)
    let isAwaited = account.diagnosis?.hasHappened == false && run.branch == asked.place.branch && run.cursor > asked.place.event
    let staysWithSubject = isStillOpen ? hasChosen : isAwaited
    let hadChosen = hasChosen
    self = WhyNotOverlay(run, keeping: staysWithSubject ? selected : nil, context)
    hasChosen = hadChosen && staysWithSubject
  }

  var keyHints: [KeyHintSpec] {
    Self.allKeyHints.map { $0.actions == [.choose] && account.advice == nil ? KeyHintSpec(.choose, label: $0.label, place: .help) : $0 }
  }

  mutating func select(_ row: Int, _ context: RenderContext) -> [ScreenAction] {
    cursor.selected = row
    hasChosen = true
    if let run = context.source.run { account = Account(of: subjects[row], in: run) }
    return []
  }

  func rowCount(_ context: RenderContext) -> Int { subjects.count }
  func isChosenByClick(_ row: Int) -> Bool { false }

  func choose(_ context: RenderContext) -> [ScreenAction] {
    let current =
      context.source.bookmark == asked.place ? account : context.source.run.map { Account(of: subjects[cursor.selected], in: $0) }
    return current?.advice.map { [.pause, .followAdvice($0)] } ?? [.problem("There are no commands to run.")]
  }

  mutating func move(by steps: Int, _ context: RenderContext) -> [ScreenAction] {
    select((cursor.selected + subjects.count + steps % subjects.count) % subjects.count, context)
  }

  mutating func handleOwnKey(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    if cursor.turnPage(press.action) { return [] }
    cursor.offset = 0
    switch press.action {
    case .nextPane, .columnRight: return move(by: 1, context)
    case .previousPane, .columnLeft: return move(by: -1, context)
    default: return nil
    }
  }

  func content(in room: Size, _ context: RenderContext) -> DialogContent {
    let standing = StyledText(account.conclusion, .title, .bold) + StyledText(account.causes.map { " " + $0 }.joined())
    var help: [StyledText] = account.outlook.map { [StyledText($0)] } ?? []
    if let advice = account.advice { help += Self.lines(of: advice, width: room.width - Self.marginWidth) }
    var lines: [DialogLine] = [tabs, .blank] + Self.part("Before", past) + Self.part("Now", [standing]) + Self.part("Next", help)
    if let diagnosis = account.diagnosis {
      let details = diagnosis.details.map { DialogLine.item(StyledText("  " + $0)) }
      let fates = diagnosis.fates.map { DialogLine.reason(StyledText($0)) }
      let rule = diagnosis.rule.map { [DialogLine.reason(StyledText($0.citation, .explanation))] } ?? []
      for section in [details, fates, rule] where !section.isEmpty { lines += [.blank] + section }
    }
    let age = context.source.bookmark == asked.place ? "" : ", as of event \(asked.place.event)"
    return DialogContent(title: title + age, body: lines, buttons: account.advice == nil ? [] : [(.choose, "Do it")])
  }

  private var past: [StyledText] {
    account.past.suffix(account.diagnosis == nil ? Self.endedPastCountMax : Self.pastCountMax).map { happening in
      StyledText(happening.text.asSentence + ".") + StyledText(happening.event.map { "  event \($0)" } ?? "", .dim)
    }
  }

  /// Lines with a name in the margin of the first.
  private static func part(_ name: String, _ texts: [StyledText]) -> [DialogLine] {
    texts.enumerated().map { position, text in
      let margin = StyledText((position == 0 ? name : "").padded(toColumns: marginWidth), .dim)
      return .paragraph(margin + DialogLine.markingCommands(in: text), hangingIndent: marginWidth)
    }
  }

  private var title: String {
    guard let diagnosis = account.diagnosis else { return "What became of it" }
    guard diagnosis.hasHappened else { return "Why not yet" }
    // An open fast track may still commit nothing.
    return diagnosis.subject == .fastTrack ? "Fast track" : "Already happened"
  }

  private var tabs: DialogLine {
    var line = DialogLine(kind: .tabs(selected: cursor.selected))
    for (position, name) in names.enumerated() {
      let style = position == cursor.selected ? Style(.tabActive, .bold) : Style(.tab)
      line.append(link: StyledText(" \(name) ", style), to: .choice(position))
    }
    return line
  }

  /// Lays out the commands so that none is split between lines, if it fits on one.
  private static func lines(of advice: WhyNot.Advice, width: Int) -> [StyledText] {
    var lines: [StyledText] = [StyledText("Run")]
    for command in advice.commands.map({ StyledText(command: $0) }) {
      if lines[lines.count - 1].columns + 2 + command.columns > width { lines.append(StyledText("   ")) }
      lines[lines.count - 1] += StyledText("  ") + command
    }
    return lines + [StyledText("Then \(advice.outcome).")]
  }
}
