import TextFormats

/// Two sites in one cell, such as `Oslo -> Lima` or `Oslo to Lima`.
struct Route: Sendable {
  static let lineLengthMax: Int = 300
  /// Each comes before those that it contains.
  private static let arrows: [String] = [
    "<-->", "<->", "<=>", "-->", "->", "=>", "<>", "↔", "⟷", "⇄", "⇆", "⇔", "→", "⟶", "⇒", "➔", "➜", " > ",
  ]
  private static let joiners: [String] = [" to ", " - ", " -- ", "–", "—", " / ", "-"]

  let from: SiteName
  let to: SiteName
  /// Otherwise the text may also be one name, such as `us-east`.
  let hasArrow: Bool

  init?(_ text: String) {
    let arrow = Self.arrows.first { text.contains(text: $0) }
    guard let mark = arrow ?? Self.joiners.first(where: { text.contains(text: $0) }) else { return nil }
    let ends = text.split(atText: mark).map { SourceText.trimmed($0.replacing(text: "\u{FE0F}", with: "").replacing(text: "**", with: "")) }
    let areNames = ends.allSatisfy { end in arrow == nil ? end.unicodeScalars.contains { $0.properties.isAlphabetic } : !end.isEmpty }
    guard ends.count == 2, areNames else { return nil }
    from = SiteName(ends[0])
    to = SiteName(ends[1])
    hasArrow = arrow != nil
  }
}
