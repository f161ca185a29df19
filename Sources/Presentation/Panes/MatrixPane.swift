import Raft
import RaftSimulation
import TerminalUI

/// Each node's log, a row a node, a column an index. It is never hidden.
struct MatrixPane: Component, Hashable {
  static let place = "the logs"
  static let sees = Scene.Aspects.node
  static let allOffers = [KeyOffer(.olderIndexes, .newerIndexes, label: "indexes", place: .help).asInTable]

  /// The last index that is shown; nil follows the end of the logs.
  private var indexLast: LogIndex?

  mutating func handle(_ press: Press, _ scene: Scene) -> [Order]? {
    let steps = press.count ?? 1
    switch press.action {
    case .olderIndexes: scroll(by: -steps, last: scene.view.indexLast)
    case .newerIndexes: scroll(by: steps, last: scene.view.indexLast)
    default: return nil
    }
    return []
  }

  private mutating func scroll(by steps: Int, last: LogIndex) {
    let target = max(Int(indexLast ?? last) + steps, 1)
    indexLast = target >= Int(last) ? nil : LogIndex(target)
  }

  mutating func click(_ target: Hit.Target, _ scene: Scene) -> [Order] {
    switch target {
    // Who points at the answer to a question is still in the lesson.
    case .node(let node) where scene.isQuestionOpen, .cell(let node, _) where scene.isQuestionOpen: return [.select(node)]
    case .node(let node): return [.select(node), .focus(.matrix)]
    case .cell(let node, let index):
      return [.select(node), .focus(.matrix), .say(Notice(text: CellText.text(node, index, in: scene.run), kind: .information))]
    default: return []
    }
  }

  /// The indexes that there is room for, the last one at the right.
  func window(_ layout: ScreenLayout, indexLast last: LogIndex) -> ClosedRange<LogIndex> {
    let last = max(last, 1)
    let room = LogIndex(
      max(
        (layout[.matrix].width - MatrixColumns.fieldsWidth(layout.kind)) / MatrixColumns.cellWidthLeast(gap: layout.cellGaps.lowerBound), 1)
    )
    // One free column to the right, where the next entry is going to stand, while following the end.
    let end = min(indexLast ?? last + 1, last + 1)
    let first = end > room ? end - room + 1 : 1
    return first...max(first, first + room - 1)
  }

  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ scene: Scene) {
    guard let layout = scene.layout else { return }
    MatrixDrawing(rect: rect, scene: scene, view: scene.view, layout: layout).draw(on: &canvas)
  }
}
