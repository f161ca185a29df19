import RaftSession
import TerminalUI

/// What the panes looked like when they were drawn last. A pane that would be drawn from the same things again is put there as it was.
///
/// It holds nothing of the run: a run that two hold is copied when it goes on.
struct KeptPictures: Sendable {
  /// Everything that a pane is drawn from.
  struct Source: Sendable {
    /// The pane with its state, such as how far it was scrolled.
    var component: any Component
    /// Where it goes.
    var rect: Rect
    /// What it sees of the run.
    var sight: Sight.Source
    /// What else it sees.
    var circumstances: Scene.Circumstances

    /// Whether the same picture comes of both.
    func isSame(as other: Source) -> Bool {
      rect == other.rect && sight == other.sight && circumstances == other.circumstances && component.isSame(as: other.component)
    }
  }

  private struct Picture: Sendable {
    var source: Source
    var cells: CellBuffer
    var hits: [Hit]
  }

  private var pictures: [Pane: Picture] = [:]
  /// The message names that the pictures were drawn with.
  var names: MessageNames?
  /// How many times a pane had to be drawn.
  var drawingCount = 0

  /// Puts a pane on the canvas as it was drawn last.
  ///
  /// - Returns: whether it was drawn from the same things.
  func put(_ pane: Pane, from source: Source, on canvas: inout Canvas) -> Bool {
    guard let picture = pictures[pane], picture.source.isSame(as: source) else { return false }
    canvas.buffer.put(picture.cells, at: source.rect.origin)
    canvas.hits += picture.hits
    return true
  }

  /// Keeps what a pane has drawn, with what a click means there.
  mutating func keep(_ pane: Pane, from source: Source, on canvas: Canvas, hits: ArraySlice<Hit>) {
    pictures[pane] = Picture(source: source, cells: canvas.buffer.part(source.rect), hits: Array(hits))
  }
}
