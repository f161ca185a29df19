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
  package var sheet: HostedSheet?
  package var play: PlayCard?
}

/// A list or a prompt that the web page shows as HTML. The keys still go to its overlay.
package struct HostedDialog: Hashable, Sendable {
  package enum Kind: String, Hashable, Sendable {
    case menu, contents
    /// A list whose rows are aligned with spaces.
    case table
    /// The prompt for a student's name.
    case name
  }

  package struct Row: Hashable, Sendable {
    package var label: String
    package var note: String = ""
    package var summary: String = ""
    package var isHeading: Bool = false
    package var isDone: Bool = false
  }

  package let kind: Kind
  package let title: String
  package var rows: [Row] = []
  package var selected: Int = 0
  /// What has been typed at a prompt, and the answer if nothing is.
  package var text: String = ""
  package var suggestion: String = ""
  /// The name of what a menu belongs to, and its place if it is drawn in cells.
  package var subject: String = ""
  package var anchor: Rect = .empty

  /// What a screen reader says.
  var spokenText: String { title + " " + (rows.indices.contains(selected) ? rows[selected].label : text) }
}

extension Canvas {
  /// Leaves a picture to the page. Its elements take clicks by name, so they need no cells.
  mutating func place(_ picture: ScenePicture, in rect: Rect) {
    hosted.pictures.append(HostedParts.PlacedPicture(rect: rect, picture: picture))
    for element in picture.elements { hit(.empty, HitArea.Target(element)) }
  }

  /// Leaves a dialog to the page.
  mutating func show(_ dialog: HostedDialog) {
    hosted.dialog = dialog
    for row in dialog.rows.indices { hit(.empty, .choice(row)) }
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
    case .key(let key): "key \(KeyName.text(key))"
    default: nil
    }
  }
}
