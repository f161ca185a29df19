import Explanations
import Narration
import Raft
import Runs
import Simulation
import TerminalUI
import TextFormats

/// Lists every election that the present logs allow, with what its winner would keep, and holds the one that the user chooses.
struct ForecastOverlay: ListDialog {
  static let place: String = "the forecast"
  static let allKeyHints: [KeyHintSpec] =
    [
      KeyHintSpec(.choose, label: "hold it"), KeyHintSpec.rows("select"), KeyHintSpec(fixed: "1-9", label: "candidate, then voters"),
      KeyHintSpec(.columnLeft, .columnRight, label: "index"), KeyHintSpec(.pageDown, label: "all quorums"),
      KeyHintSpec(
        .changeLook, label: "other case", help: "Show the table after a message arrives, a write is lost or a proposal is resent."),
      KeyHintSpec(.nextPane, label: "past elections"),
      KeyHintSpec(.nextWave, .previousWave, label: "step by a delay", place: .help).passingThrough(),
    ] + KeyHintSpec.close(openedBy: .recovery)

  /// The elections to hold between two frames.
  private static let electionsPerFrame: Int = 40
  /// A cluster up to this size has few enough elections to hold them all before the first frame.
  private static let quickNodeCountMax: Int = 5
  /// The footer leaves out the middle of a longer list of commands.
  private static let commandCountMax: Int = 5
  private static let fateCountMax: Int = 2
  /// More quorums than this are grouped by outcome.
  private static let listedCountMax: Int = 4
  /// The list of winners makes do with few rows, because it cannot be read without the logs.
  private static let winnersHeight: Int = 12

  let backdrop: Backdrop = .logs
  private var forecast: ElectionForecast
  /// The event after which the forecast was made.
  private let event: Int
  private let hasHistory: Bool
  /// The open index that is shown. Nil if the table lists winners instead.
  private var position: Int?
  /// A position in the forecast's rows. Nil if no election fits the typed nodes.
  private var selected: Int?
  /// What would become of the values that the selected election leaves behind.
  private var fates: [String] = []
  /// The nodes that the user has named: the candidate, and then voters.
  private var typed: [NodeID] = []
  private var preferredCandidate: NodeID?
  private let followed: EntryValue?
  private var listsEveryQuorum: Bool = false
  private var groups: [ElectionForecast.Group] = []
  var cursor = ListCursor()

  /// - Parameters:
  ///   - candidate: The node to offer as the winner, where there is a choice.
  ///   - followed: The value of the request that the user follows.
  init(of cluster: Cluster, candidate: NodeID?, followed: EntryValue?) {
    self.followed = followed
    forecast = ElectionForecast(of: cluster)
    event = cluster.eventCount
    hasHistory = !cluster.elections.elections.isEmpty
    preferredCandidate = candidate
    Self.advance(&forecast)
    if forecast.isComplete { start() }
  }

  mutating func follow(_ context: RenderContext) {
    guard context.cursor != event, let run = context.source.run, !run.isLive else { return }
    self = ForecastOverlay(of: run.cluster, candidate: preferredCandidate, followed: context.followed?.value(in: run))
  }

  /// Does one frame's share of the work on a forecast.
  static func advance(_ forecast: inout ElectionForecast) {
    forecast.advance(by: forecast.nodeIDs.count <= quickNodeCountMax ? .max : electionsPerFrame)
  }

  var keyHints: [KeyHintSpec] {
    guard forecast.isComplete else { return KeyHintSpec.close("cancel", openedBy: .recovery) }
    return Self.allKeyHints.compactMap { hint in
      switch hint.actions.first {
      case .columnLeft?: position != nil && forecast.indexes.count > 1 ? hint : nil
      case .pageDown?: listsEveryQuorum ? KeyHintSpec(.pageDown, label: "group") : hint
      case .changeLook?: forecast.otherTables(at: position).isEmpty ? nil : hint
      case .nextPane?: hasHistory ? hint : nil
      default: hint
      }
    }
  }

  var wakeAfterMilliseconds: Int? { forecast.isComplete ? nil : 1 }

  mutating func elapse(milliseconds: Int) -> Bool {
    if forecast.isComplete { return false }
    Self.advance(&forecast)
    if forecast.isComplete { start() }
    return true
  }

  /// Opens on the user's value, and on the election in which it comes closest to being lost.
  private mutating func start() {
    let subject = forecast.subject(followed: followed)
    if forecast.isFastPath && !forecast.indexes.isEmpty { position = subject?.position ?? 0 }
    regroup()
    guard let subject else { return select(group: 0) }
    let closest = forecast.closestRows(toLosing: subject)
    let cheapest = closest.filter { forecast.rows[$0].needsRepair == forecast.rows[closest[0]].needsRepair }
    select(row: cheapest.first { forecast.rows[$0].ballot.candidate == preferredCandidate } ?? cheapest.first)
  }

  /// Shows another table, and keeps the selected voters if they elect somebody there.
  private mutating func show(table: Int) {
    let voters = ballot?.voters
    forecast.shown = table
    regroup()
    select(row: nil)
    select(group: 0)
    let alike = forecast.rows.indices.filter { forecast.rows[$0].outcome.voters == voters }
    if let row = alike.first(where: { forecast.rows[$0].ballot.candidate == preferredCandidate }) ?? alike.first { select(row: row) }
  }

  private mutating func showNextTable() {
    let others = forecast.otherTables(at: position)
    let next = others.firstIndex(of: forecast.shown).map { $0 + 1 } ?? 0
    show(table: next < others.count ? others[next] : 0)
  }

  private mutating func moveToIndex(by steps: Int) {
    position = position.map { min(max($0 + steps, 0), forecast.indexes.count - 1) }
    let isShownRelevant = forecast.shown == 0 || forecast.otherTables(at: position).contains(forecast.shown)
    if isShownRelevant { select(row: selected) } else { show(table: 0) }
  }

  private mutating func select(row: Int?) {
    selected = row
    fates = row.map { forecast.fates(after: forecast.rows[$0], at: position) } ?? []
  }

  private mutating func regroup() {
    let listedCountMax = position == nil ? 0 : Self.listedCountMax
    groups = forecast.groups(at: position, listingUpTo: listsEveryQuorum ? .max : listedCountMax)
  }

  private var selectedGroup: Int? { groups.firstIndex { $0.rows.contains { $0 == selected } } }

  private var ballot: Ballot? {
    if let selected { return forecast.rows[selected].ballot }
    return typed.first.map { Ballot(candidate: $0, supporters: Array(typed.dropFirst())) }
  }

  private mutating func select(group number: Int) {
    typed = []
    guard !groups.isEmpty else { return }
    let rows = groups[min(max(number, 0), groups.count - 1)].rows
    select(row: rows.first { forecast.rows[$0].ballot.candidate == preferredCandidate } ?? rows[0])
  }

  /// Adds a node to those that the user has named, or takes it out. After a whole quorum, the next node is a new candidate.
  private mutating func type(_ node: NodeID) {
    guard forecast.nodeIDs.contains(node) else { return }
    if selected != nil && typed.count == ballot?.voters.count { typed = [] }
    typed = typed.contains(node) ? typed.filter { $0 != node } : typed + [node]
    selectTyped()
  }

  /// Selects an election with the typed nodes, and keeps the selected voters if they fit.
  private mutating func selectTyped() {
    guard let candidate = typed.first else { return select(group: selectedGroup ?? 0) }
    preferredCandidate = candidate
    let fitting = forecast.rows.indices.filter { row in
      forecast.rows[row].ballot.candidate == candidate && typed.allSatisfy(forecast.rows[row].outcome.voters.contains)
    }
    let voters = ballot?.voters
    let exact = fitting.first { forecast.rows[$0].outcome.voters.count == typed.count }
    select(row: exact ?? fitting.first { forecast.rows[$0].outcome.voters == voters } ?? fitting.first)
  }

  func rowCount(_ context: RenderContext) -> Int { groups.count }
  func isChosenByClick(_ row: Int) -> Bool { row == selectedGroup }
  func choose(_ context: RenderContext) -> [ScreenAction] { ballot.map { [.close, .performStaged(forecast.commands(for: $0))] } ?? [] }

  mutating func move(by steps: Int, _ context: RenderContext) -> [ScreenAction] { select(selectedGroup.map { $0 + steps } ?? 0, context) }

  mutating func select(_ row: Int, _ context: RenderContext) -> [ScreenAction] {
    select(group: row)
    return []
  }

  mutating func handleOwnKey(_ press: KeyPress, _ context: RenderContext) -> [ScreenAction]? {
    guard forecast.isComplete else { return nil }
    if let digit = press.digit {
      type(NodeID(digit))
      return []
    }
    if press.key == .backspace {
      typed = typed.dropLast()
      selectTyped()
      return []
    }
    switch press.action {
    case .columnLeft: moveToIndex(by: -1)
    case .columnRight: moveToIndex(by: 1)
    case .changeLook: showNextTable()
    case .pageDown: listsEveryQuorum.toggle()
    case .nextPane: return context.source.run.map { [.close, .open(RecoveryOverlay(latestIn: $0))] }
    default: return nil
    }
    regroup()
    return []
  }

  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] {
    guard forecast.isComplete else { return [] }
    switch target {
    case .node(let node), .cell(let node, _): type(node)
    default: return clickRow(target, context)
    }
    return []
  }

  private var progress: String { "Holding every possible election: \(forecast.doneCount) of \(forecast.ballotCount)" }

  var shape: DialogShape {
    guard forecast.isComplete else { return .text(width: progress.columns + 8) }
    return .table(height: position == nil ? Self.winnersHeight : .max)
  }

  func content(in room: Size, _ context: RenderContext) -> DialogContent {
    guard forecast.isComplete else { return DialogContent(title: "Forecast", header: [.row(StyledText(progress))]) }
    let table = ForecastTable(forecast, groups: groups, at: position, selected: selected, width: room.width, context)
    var content = DialogContent(title: title, body: table.lines, scrolling: .table, frameHints: frameHints)
    content.header = [.reason(answer), DialogLine(kind: .spacer)] + table.header
    content.footer = [DialogLine(kind: .spacer)] + footer.map { .reason($0) }
    content.buttons = [
      (.columnLeft, "Previous index"), (.columnRight, "Next index"), (.pageDown, listsEveryQuorum ? "Group" : "All quorums"),
      (.changeLook, "Other case"), (.nextPane, "Past elections"), (.choose, "Hold this election"),
    ]
    return content
  }

  private var title: String {
    let question = forecast.question(at: position)
    guard let position, forecast.indexes.count > 1 else { return question }
    return question + " (\(position + 1) of \(forecast.indexes.count + forecast.omittedIndexCount))"
  }

  private var answer: StyledText {
    let answer = forecast.answer(at: position)
    return StyledText(answer.lead, .title, .bold) + StyledText(" " + answer.detail)
  }

  /// The keys that the key bar has no room for at 80 columns.
  private var frameHints: [KeyHintSpec] {
    keyHints.filter { hint in hint.actions.contains { [.pageDown, .changeLook, .nextPane, .close].contains($0) } }
  }

  /// What the selected election would do, and its commands.
  private var footer: [StyledText] {
    guard let ballot else { return [] }
    let commands = StyledText(Self.text(of: forecast.commands(for: ballot)), .prompt)
    guard let selected else { return [StyledText(obstacle(to: ballot), .warning), commands] }
    let otherCount = selectedGroup.map { groups[$0].quorumCount - 1 } ?? 0
    var likeness = "\(counted(otherCount, "more quorum ends", "more quorums end")) alike"
    // The groups are those of one index, but the summary covers them all.
    if let position, forecast.indexes.count > 1 { likeness += " at index \(forecast.indexes[position].index)" }
    let others = StyledText(otherCount == 0 ? "" : "   (\(likeness))", .dim)
    let summary = position == nil ? [] : [forecast.rows[selected].outcome.summary(forecast.indexes, isPast: false)]
    let sentences = summary + fates.prefix(Self.fateCountMax)
    return (sentences.isEmpty ? [] : [StyledText(sentences.joined(separator: " "))]) + [commands + others]
  }

  private static func text(of commands: [String]) -> String {
    let typed = commands.map { ":" + $0 }
    guard typed.count > commandCountMax else { return typed.joined(separator: "  ") }
    return "\(typed[0])  (\(typed.count - 2) more commands)  \(typed[typed.count - 1])"
  }

  private func obstacle(to ballot: Ballot) -> String {
    let name = nodeName(ballot.candidate)
    let opponents = forecast.opponents(of: ballot)
    if !opponents.isEmpty { return "\(nodeNames(opponents)) would refuse \(name), whose log is less up to date." }
    return forecast.winners.contains(ballot.candidate) ? "These nodes are no quorum that elects \(name)." : "\(name) cannot win."
  }
}
