import Pictures
import Raft
import TerminalUI

/// What a frame leaves to the web page, which paints the pictures as vectors and shows lists as HTML.
package struct HostedParts: Equatable, Sendable {
  package struct PlacedPicture: Equatable, Sendable {
    /// Pictures with the same place share it, as the painter sees fit.
    package let rect: Rect
    package let picture: ScenePicture
  }

  package var pictures: [PlacedPicture] = []
  /// The dialogs that are drawn in cells, and that the pictures must not hide.
  package var covers: [Rect] = []
  package var isDimmed: Bool = false
  /// The nodes that the user has named or chosen.
  package var markedNodes: [NodeID] = []
  package var dialog: HostedDialog?
  package var play: PlayCard?

  /// Whether the dialog or the mode in front needs buttons made from its keys. A sheet has its own, and so has the stage's card.
  func needsCoverControls(hasDialog: Bool) -> Bool {
    if dialog?.isSheet == true { return false }
    let leavesCardInUse = !hasDialog || dialog?.kind == .menu
    return !(leavesCardInUse && play != nil)
  }
}

extension Canvas {
  /// Leaves a picture to the page. Its elements take clicks by name, so they need no cells.
  mutating func place(_ picture: ScenePicture, in rect: Rect) {
    hosted.pictures.append(HostedParts.PlacedPicture(rect: rect, picture: picture))
    for element in picture.elements { hit(.empty, HitArea.Target(element)) }
  }
}

extension HitArea.Target {
  /// The name by which the page refers to the target, or nil if it is only ever drawn in cells.
  var hostedName: String? {
    switch self {
    case .node(let node): PictureElement.node(node).sceneName
    case .cell(let node, let index): PictureElement.cell(node, index).sceneName
    case .message(let number): PictureElement.message(number).sceneName
    case .choice(let row): "choice \(row)"
    case .link(let row, let column): "link \(row) \(column)"
    case .key(let key): "key \(KeyName.text(key))"
    default: nil
    }
  }
}
