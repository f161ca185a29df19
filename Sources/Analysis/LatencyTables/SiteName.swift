import TextFormats

/// The name of a site. Two names are equal if they differ only in case or in the kind of dash.
struct SiteName: Hashable, Sendable {
  let text: String
  private let key: String

  init(_ text: String) {
    self.text = text
    key = Keyword.folded(text).lowercased()
  }

  static func == (left: SiteName, right: SiteName) -> Bool { left.key == right.key }

  func hash(into hasher: inout Hasher) { hasher.combine(key) }

  var quoted: String { SourceText.excerpt(text) }

  /// A key that also ignores spaces, hyphens and underscores, so that `eastus` finds `East US`.
  var looseKey: String { Keyword.key(key).replacing(text: " ", with: "") }

  /// The shorter names within a name such as `EU (Paris) eu-west-3`: the parts that parentheses separate, and region codes.
  var parts: [SiteName] {
    let phrases = text.unicodeScalars.split { $0 == "(" || $0 == ")" }.map { SourceText.trimmed($0) }
    let codes = text.split(atText: " ").filter { $0.contains(text: "-") }.map { String($0) }
    return (phrases + codes).map { SiteName($0) }
  }
}
