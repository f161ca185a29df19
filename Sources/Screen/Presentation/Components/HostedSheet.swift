import Pictures
import TerminalUI

/// A line of a dialog, before the terminal wraps it or the web page makes HTML of it.
package struct DialogLine: Hashable, Sendable {
  package enum Kind: String, Hashable, Sendable {
    case paragraph
    /// The rows of a table. Their cells are padded to the widths of their columns.
    case header, row
  }

  package let kind: Kind
  package let cells: [StyledText]
  package var isSelected: Bool = false
  var target: HitArea.Target?
  /// The indent of a wrapped paragraph's later rows.
  var hangingIndent: Int = 0

  init(_ text: StyledText, hangingIndent: Int = 0, target: HitArea.Target? = nil) {
    kind = .paragraph
    cells = [text]
    self.hangingIndent = hangingIndent
    self.target = target
  }

  init(_ kind: Kind, cells: [StyledText]) {
    self.kind = kind
    self.cells = cells
  }

  /// The name that the page sends back for a click. Empty if the line takes none.
  package var targetName: String { target?.hostedName ?? "" }

  var text: StyledText { cells.reduce(StyledText(), +) }

  func wrapped(toColumns width: Int, glyphs: GlyphSet) -> [StyledText] {
    if kind != .paragraph || text.isEmpty { return [text] }
    return glyphs.show(text).wrapped(toColumns: max(width, 1), hangingIndent: hangingIndent)
  }
}

/// A dialog that the web page shows as HTML. The keys still go to its overlay.
package struct HostedSheet: Hashable, Sendable {
  package struct Button: Hashable, Sendable {
    package let targetName: String
    package let label: String
    package let isPrimary: Bool
  }

  /// A width at which no text wraps and every cell has its longest form.
  static let unlimitedWidth: Int = 100_000

  package let title: String
  package let lines: [DialogLine]
  package var buttons: [Button] = []
  /// Whether it stands beside the pictures, rather than in front of them.
  package var isBeside: Bool = true

  /// What a screen reader says when the sheet opens or changes. The user can then read the rest.
  var spokenText: String {
    let selected = lines.filter { $0.isSelected }
    let opening = lines.filter { $0.kind == .paragraph && $0.target == nil && !$0.text.isEmpty }.prefix(1)
    return ([title] + (selected + opening).map { $0.text.plain }).joined(separator: " ")
  }
}

extension Canvas {
  /// Leaves a dialog to the page.
  ///
  /// - Parameter labels: The actions that get a button, as far as `keyHints` has them.
  mutating func show(_ sheet: HostedSheet, buttons labels: KeyValuePairs<Action, String> = [:], among keyHints: [KeyHintSpec] = []) {
    var sheet = sheet
    for (action, label) in labels {
      guard let key = keys.shownKey(of: action, among: keyHints), let name = HitArea.Target.key(key).hostedName else { continue }
      sheet.buttons.append(HostedSheet.Button(targetName: name, label: label, isPrimary: key == .enter))
      hit(.empty, .key(key))
    }
    for line in sheet.lines {
      if let target = line.target { hit(.empty, target) }
    }
    hosted.sheet = sheet
  }
}
