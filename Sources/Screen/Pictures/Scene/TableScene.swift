import ClusterView
import Raft
import TerminalUI

/// The scenes that have a row for each node: the logs and the stores.
package struct TableScene {
  private let nodes: [NodeView]
  private let stage: StageLook
  private let highlights: Set<Highlight>
  package var title: String = ""
  /// The event after which the last step began.
  package var stepStart: Int = .max

  private static let valueLength: Int = 16
  /// The stores are laid out as for a terminal this wide, which spells everything out.
  private static let storesWidth: Int = 120

  package init(nodes: [NodeView], stage: StageLook, highlights: Set<Highlight> = []) {
    self.nodes = nodes
    self.stage = stage
    self.highlights = highlights
  }

  private func row(of node: NodeView, cells: [SceneCell]) -> TablePicture.Row {
    TablePicture.Row(node: SceneNode(node, highlights: highlights), isDown: !node.isRunning, cells: cells)
  }

  package func picture(ofLogsIn view: ClusterView) -> ScenePicture {
    let removed = nodes.flatMap { $0.removedEntries }.map { $0.value }
    let labels = ValueLabels(nodes.flatMap { $0.cells }.map { $0.value } + removed, length: Self.valueLength)
    let coloursByTerm = view.hasBareTerms || stage.coloursByTerm
    let showsTerms = view.columns.indices.map { stage.spellsTerms || view.hasSeveralTerms(at: $0) }
    let showsProgress = stage.showsProgress && view.leader != nil
    let isClassic = view.fastTrack == .unsupported || view.fastTrack == .switchedOff
    var rows: [TablePicture.Row] = []
    for node in nodes {
      var cells: [SceneCell] = []
      for (position, cell) in node.cells.enumerated() {
        let index = view.columns[position].index
        let spelling = EntrySpelling(label: labels[cell.value], bareTerm: cell.bareTerm(at: index), showsTerm: showsTerms[position])
        var box = cell.sceneCell(spelling, coloursByTerm: coloursByTerm, isClassic: isClassic)
        box.isPointedAt = highlights.contains(.cell(node.id, index))
        box.target = .cell(node.id, index)
        box.isFresh = cell.committedIn > stepStart
        box.formerValue = node.removedEntry(at: index, after: stepStart).map { labels[$0.value] } ?? ""
        cells.append(box)
      }
      var row = row(of: node, cells: cells)
      if showsProgress, let progress = node.progress { row.figures = ["\(progress.next)", "\(progress.match)"] }
      rows.append(row)
    }
    let headers = view.columns.indices.map { Self.header(at: $0, in: view) }
    var table = TablePicture(title: title.isEmpty ? "Logs" : title, columns: headers, rows: rows)
    table.firstIndex = view.columns.first?.index ?? 1
    table.lastIndex = view.lastIndex
    table.placeCount = stage.logLength
    if showsProgress { table.figures = ["next", "match"] }
    return .logs(table)
  }

  private static func header(at position: Int, in view: ClusterView) -> TablePicture.Header {
    let note = view.track(at: position).map { SceneText(text: $0.word, ink: $0.role) }
    return TablePicture.Header(text: "\(view.columns[position].index)", note: note)
  }

  package func picture(of stores: StoresView) -> ScenePicture {
    let table = StoresTable(stores, hidingAnswersUpTo: stage.lastHiddenReadEvent, width: Self.storesWidth, glyphs: .unicode)
    let headers = table.columns.map { TablePicture.Header(text: Self.trimmed($0.title)) }
    let rows = nodes.indices.map { position in
      row(of: nodes[position], cells: table.columns.map { Self.cell(position < $0.cells.count ? $0.cells[position] : StyledText()) })
    }
    return .stores(TablePicture(title: "Stores", columns: headers, rows: rows))
  }

  private static func cell(_ text: StyledText) -> SceneCell {
    let style = text.spans.last?.style ?? Style(.text)
    let words = trimmed(text.plain)
    if style == StoresTable.staleStyle { return SceneCell(text: words, look: SceneLook(.outlined, style.role), meaning: "out of date") }
    return SceneCell(text: words, look: SceneLook(style.attributes.contains(.reverse) ? .filled : .bare, style.role))
  }

  private static func trimmed(_ text: String) -> String {
    var bytes = Array(text.utf8.drop { $0 == UInt8(ascii: " ") })
    while bytes.last == UInt8(ascii: " ") { bytes.removeLast() }
    return String(decoding: bytes, as: UTF8.self)
  }
}

/// How an entry is written.
package struct EntrySpelling {
  let label: String
  /// Set for an entry that is known by its term alone.
  var bareTerm: Term?
  var showsTerm: Bool = true

  package init(label: String, bareTerm: Term? = nil, showsTerm: Bool = true) {
    self.label = label
    self.bareTerm = bareTerm
    self.showsTerm = showsTerm
  }
}

extension LogCell {
  package func sceneCell(_ spelling: EntrySpelling, coloursByTerm: Bool = false, isClassic: Bool) -> SceneCell {
    if state == .compacted { return SceneCell(text: "snapshot", look: SceneLook(.filled, .dim), isJoined: true) }
    let look = look(coloursByTerm: coloursByTerm, isClassic: isClassic)
    var cell = SceneCell(text: text(spelling), look: SceneLook(isDurable ? look.shape : .bare, look.ink))
    if spelling.showsTerm, spelling.bareTerm == nil, let term { cell.detail = "t\(term)" }
    cell.mark = isDurable ? look.mark : "…"
    cell.meaning = isDurable ? look.meaning : "not on disk"
    return cell
  }

  private func text(_ spelling: EntrySpelling) -> String {
    if hasEntry { return spelling.bareTerm.map { "t\($0)" } ?? spelling.label }
    if isViolation { return "missing" }
    return isKnown ? "" : "?"
  }

  private func look(coloursByTerm: Bool, isClassic: Bool) -> (shape: SceneLook.Shape, ink: StyleRole, mark: String, meaning: String) {
    if isViolation { return (.filled, .error, "!!", "unsafe") }
    switch state {
    case .empty, .compacted: return (.faint, .dim, "", "")
    case .selfApproved: return (.dashed, MessageView.Purpose.fastTrack.role(colourNumber: colourNumber), "", "self-approved")
    case .leaderApproved:
      let termInk = coloursByTerm ? term?.role : nil
      return (.outlined, termInk ?? .leaderApproved, "", isClassic ? "not known to be committed" : "leader-approved")
    case .committed: return (.filled, .committedFast, "✓", "committed")
    case .conflict:
      var plain = self
      plain.state = isSelfApproved ? .selfApproved : .leaderApproved
      let own = plain.look(coloursByTerm: coloursByTerm, isClassic: isClassic)
      return (own.shape, own.ink, "≠", "conflict")
    }
  }
}
