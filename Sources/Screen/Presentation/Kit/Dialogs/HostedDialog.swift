import Pictures
import TerminalUI

/// A dialog that the web page shows as HTML. The keys still go to the screen.
package struct HostedDialog: Hashable, Sendable {
  package enum Kind: String, Hashable, Sendable {
    /// A sheet of text, beside the pictures or in front of them.
    case beside, front
    case list, menu, contents, name
  }

  package struct Line: Hashable, Sendable {
    package enum Kind: String, Hashable, Sendable {
      case paragraph, header, row
    }

    package var kind: Kind = .paragraph
    package var cells: [StyledText]
    package var entry: Entry?
    package let isSelected: Bool
    let target: HitArea.Target?
    /// The buttons that follow the text in a row of a form.
    package var options: [Option] = []

    /// The name that the page sends back for a click. Empty if the line takes none.
    package var targetName: String { target?.hostedName ?? "" }
    var plainText: String { entry?.label ?? (cells.map { $0.plain } + options.filter { $0.isChosen }.map { $0.label }).joined() }
  }

  package struct Option: Hashable, Sendable {
    package let label: String
    package let isChosen: Bool
    let target: HitArea.Target?

    package var targetName: String { target?.hostedName ?? "" }
  }

  /// The parts of a row in a list.
  package struct Entry: Hashable, Sendable {
    package var label: String
    package var note: String = ""
    package var summary: String = ""
    package var isHeading: Bool = false
    package var isDone: Bool = false
  }

  package struct Button: Hashable, Sendable {
    let key: KeyEvent
    package let label: String

    package var targetName: String { HitArea.Target.key(key).hostedName ?? "" }
    package var isPrimary: Bool { key == .enter }
  }

  package let kind: Kind
  package let title: String
  package var lines: [Line] = []
  package var buttons: [Button] = []
  /// What has been typed at a prompt, and the answer if nothing is.
  package var text: String = ""
  package var suggestion: String = ""
  /// The name of what a menu belongs to, and its place if it is drawn in cells.
  package var subject: String = ""
  package var anchor: Rect = .empty

  var isSheet: Bool { kind == .beside || kind == .front }

  /// What a screen reader says when the dialog opens or changes. The user can then read the rest.
  var spokenText: String {
    let selected = lines.filter { $0.isSelected }.map { $0.plainText }
    let opening = lines.first { $0.kind == .paragraph && $0.target == nil && !$0.plainText.isEmpty }
    let parts = [title] + selected + [opening?.plainText ?? text]
    return parts.filter { !$0.isEmpty }.joined(separator: " ")
  }
}
