import ClusterView
import Raft
import TerminalUI

/// The scenes that have a row for each node: the logs and the stores.
package struct TableScene {
  private let nodes: [NodeView]
  private let stage: StageLook
  private let highlights: Set<Highlight>
  package var title: String = ""

  private static let valueLength: Int = 16
  /// The stores are laid out as for a terminal this wide, which spells everything out.
  private static let storesWidth: Int = 120

  package init(nodes: [NodeView], stage: StageLook, highlights: Set<Highlight> = []) {
    self.nodes = nodes
    self.stage = stage
    self.highlights = highlights
  }

  private func row(of node: NodeView, cells: [SceneObject]) -> SceneObject {
    var row = node.sceneObject
    row.set("isPointedAt", highlights.contains(.node(node.id)))
    row.set("isFaded", !node.isRunning)
    row.set("cells", cells)
    return row
  }

  package func picture(ofLogsIn view: ClusterView) -> ScenePicture {
    let labels = ValueLabels(nodes.flatMap { $0.cells }.map { $0.value }, length: Self.valueLength)
    let colouring: LogColouring = view.hasBareTerms ? .termUntilCommitted : .state
    let showsTerms = view.columns.indices.map { stage.spellsTerms || view.hasSeveralTerms(at: $0) }
    let showsProgress = stage.showsProgress && view.leader != nil
    var elements: [PictureElement] = []
    var rows: [SceneObject] = []
    for node in nodes {
      var cells: [SceneObject] = []
      for (position, cell) in node.cells.enumerated() {
        let index = view.columns[position].index
        let spelling = EntrySpelling(label: labels[cell.value], bareTerm: cell.bareTerm(at: index), showsTerm: showsTerms[position])
        var object = cell.sceneObject(spelling, coloursByTerm: colouring.showsTerm(of: cell), isClassic: view.fastTrack == .unsupported)
        object.set("isPointedAt", highlights.contains(.cell(node.id, index)))
        object.set("target", PictureElement.cell(node.id, index).sceneName)
        cells.append(object)
        elements.append(.cell(node.id, index))
      }
      var row = row(of: node, cells: cells)
      if showsProgress { row.set("figures", texts: node.progress.map { ["\($0.next)", "\($0.match)"] } ?? []) }
      rows.append(row)
    }
    var scene = SceneObject(["kind": "logs", "title": title.isEmpty ? "Logs" : title])
    scene.set("columns", view.columns.indices.map { Self.header(at: $0, in: view) })
    scene.set("rows", rows)
    scene.set("firstIndex", number: view.columns.first?.index ?? 1)
    scene.set("lastIndex", number: view.lastIndex)
    scene.set("placeCount", number: stage.logLength)
    if showsProgress { scene.set("figures", texts: ["next", "match"]) }
    return ScenePicture(json: scene.json, elements: elements + nodes.map { .node($0.id) })
  }

  private static func header(at position: Int, in view: ClusterView) -> SceneObject {
    var header = SceneObject(["text": "\(view.columns[position].index)"])
    guard let track = view.track(at: position) else { return header }
    header.set("note", track.word)
    header.set("ink", track.role.rawValue)
    return header
  }

  package func picture(of stores: StoresView) -> ScenePicture {
    let table = StoresTable(stores, hidingAnswersUpTo: stage.lastHiddenReadEvent, width: Self.storesWidth, glyphs: .unicode)
    var scene = SceneObject(["kind": "stores", "title": "Stores"])
    scene.set("columns", table.columns.map { SceneObject(["text": Self.trimmed($0.title)]) })
    let rows = nodes.indices.map { position in
      row(of: nodes[position], cells: table.columns.map { Self.cell(position < $0.cells.count ? $0.cells[position] : StyledText()) })
    }
    scene.set("rows", rows)
    return ScenePicture(json: scene.json, elements: nodes.map { .node($0.id) })
  }

  private static func cell(_ text: StyledText) -> SceneObject {
    let style = text.spans.last?.style ?? Style(.text)
    var cell = SceneObject(["text": trimmed(text.plain)])
    if style == StoresTable.staleStyle {
      cell.paint(.outlined, style.role)
      cell.set("meaning", "out of date")
    } else {
      cell.paint(style.attributes.contains(.reverse) ? .filled : .bare, style.role)
    }
    return cell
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
  /// The cell of a table. Its `meaning` is for the legend.
  package func sceneObject(_ spelling: EntrySpelling, coloursByTerm: Bool = false, isClassic: Bool) -> SceneObject {
    if state == .compacted {
      var snapshot = SceneObject(["text": "snapshot"])
      snapshot.paint(.filled, .dim)
      snapshot.set("isJoined", true)
      return snapshot
    }
    var object = SceneObject(["text": text(spelling)])
    if spelling.showsTerm, spelling.bareTerm == nil, let term { object.set("detail", "t\(term)") }
    let look = look(coloursByTerm: coloursByTerm, isClassic: isClassic)
    object.paint(isDurable ? look.shape : .bare, look.ink)
    object.set("mark", isDurable ? look.mark : "…")
    object.set("meaning", isDurable ? look.meaning : "not on disk")
    return object
  }

  private func text(_ spelling: EntrySpelling) -> String {
    if hasEntry { return spelling.bareTerm.map { "t\($0)" } ?? spelling.label }
    if isViolation { return "missing" }
    return isKnown ? "" : "?"
  }

  private func look(coloursByTerm: Bool, isClassic: Bool) -> (shape: SceneShape, ink: StyleRole, mark: String, meaning: String) {
    if isViolation { return (.filled, .error, "!!", "unsafe") }
    switch state {
    case .empty, .compacted: return (.faint, .dim, "", "")
    case .selfApproved: return (.dashed, MessageView.Purpose.fastTrack.role(rivalRank: rivalRank), "", "self-approved")
    case .leaderApproved:
      let termInk = coloursByTerm ? term?.role : nil
      return (.outlined, termInk ?? .leaderApproved, "", isClassic ? "not known to be committed" : "leader-approved")
    case .committed: return (.filled, .committedFast, "✓", "committed")
    case .conflict: return (.outlined, .conflict, "≠", "conflict")
    }
  }
}
