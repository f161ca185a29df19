import Pictures
import Presentation
import Raft
import TerminalUI
import TextFormats

/// Encodes the parts of a frame that the page paints or lists itself, and the theme's colours for them.
struct HostedPartsEncoder {
  private var previous: HostedParts?
  /// The JSON of the previous pictures. While the arrows move, the other pictures stay as they are.
  private var previousJSON: [String] = []

  /// Returns the members of the response that have changed. Create a new encoder when the appearance changes.
  mutating func changes(in parts: HostedParts, _ appearance: Appearance) -> [(String, String)] {
    defer { previous = parts }
    var members: [(String, String)] = []
    if previous == nil { members.append(("inks", Self.inks(of: appearance))) }
    if previous == nil || parts.dialog != previous?.dialog {
      members.append(("dialog", parts.dialog.map { Self.json(of: $0, appearance) } ?? "null"))
    }
    if previous == nil || parts.play != previous?.play { members.append(("play", parts.play.map(Self.json) ?? "null")) }
    if parts != previous { members.append(("scene", scene(of: parts))) }
    return members
  }

  /// The colour of each role of the theme.
  private static func inks(of appearance: Appearance) -> String {
    JSONText.object(StyleRole.allCases.map { ($0.rawValue, String(appearance.ink(of: $0).value)) })
  }

  /// A place is the JSON array `[x, y, width, height]`, in cells.
  private mutating func scene(of parts: HostedParts) -> String {
    let pictures = parts.pictures.map(json(ofPlaced:))
    previousJSON = pictures
    return JSONText.object([
      ("pictures", JSONText.array(pictures)),
      ("covers", JSONText.array(parts.covers.map { Self.json(of: $0) })),
      ("marked", JSONText.array(parts.markedNodes.map { String($0.value) })),
      ("isDimmed", parts.isDimmed ? "true" : "false"),
    ])
  }

  private func json(ofPlaced placed: HostedParts.PlacedPicture) -> String {
    if let position = previous?.pictures.firstIndex(of: placed) { return previousJSON[position] }
    return JSONText.array([Self.json(of: placed.rect), placed.picture.json])
  }

  private static func json(of rect: Rect) -> String { "[\(rect.x),\(rect.y),\(rect.width),\(rect.height)]" }

  private static func json(of card: PlayCard) -> String {
    JSONText.object([
      ("lead", JSONText.string(card.lead)), ("detail", JSONText.string(card.detail)), ("notice", JSONText.string(card.notice)),
      ("isProblem", card.isProblem ? "true" : "false"), ("usesFastTrack", card.usesFastTrack.map { $0 ? "true" : "false" } ?? "null"),
    ])
  }

  private static func json(of dialog: HostedDialog, _ appearance: Appearance) -> String {
    let buttons = dialog.buttons.map { buttonJSON(name: $0.targetName, label: $0.label, isPrimary: $0.isPrimary) }
    return JSONText.object([
      ("kind", JSONText.string(dialog.kind.rawValue)), ("title", JSONText.string(dialog.title)),
      ("lines", JSONText.array(dialog.lines.map { json(of: $0, appearance) })), ("buttons", JSONText.array(buttons)),
      ("text", JSONText.string(dialog.text)), ("suggestion", JSONText.string(dialog.suggestion)),
      ("subject", JSONText.string(dialog.subject)), ("anchor", json(of: dialog.anchor)),
    ])
  }

  /// A line of a list has an entry. Any other has cells, which are lists of spans as in a lesson's card. The chosen one of its
  /// options is a primary button.
  private static func json(of line: HostedDialog.Line, _ appearance: Appearance) -> String {
    let entry = line.entry.map { ("entry", json(of: $0)) }
    return JSONText.object([
      ("kind", JSONText.string(line.kind.rawValue)), entry ?? ("cells", JSONText.array(line.cells.map(appearance.json(of:)))),
      ("target", JSONText.string(line.targetName)), ("isSelected", line.isSelected ? "true" : "false"),
      ("options", JSONText.array(line.options.map { buttonJSON(name: $0.targetName, label: $0.label, isPrimary: $0.isChosen) })),
    ])
  }

  private static func json(of entry: HostedDialog.Entry) -> String {
    JSONText.object([
      ("label", JSONText.string(entry.label)), ("note", JSONText.string(entry.note)), ("summary", JSONText.string(entry.summary)),
      ("isHeading", entry.isHeading ? "true" : "false"), ("isDone", entry.isDone ? "true" : "false"),
    ])
  }
}
