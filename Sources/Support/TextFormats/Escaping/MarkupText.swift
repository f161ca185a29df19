/// Escapes text for HTML and SVG.
///
/// It works on Unicode scalars rather than characters. Swift merges a delimiter such as `<` with an adjacent combining mark into one
/// `Character`, but an HTML parser still sees the delimiter.
package enum MarkupText {
  /// Escapes text for use as an element's content or a quoted attribute value. Scalars that are unsafe to print become U+FFFD, except for
  /// tab and line feed.
  package static func escaped(_ text: String) -> String {
    var result: String = ""
    for scalar in text.unicodeScalars {
      switch scalar {
      case "&": result += "&amp;"
      case "<": result += "&lt;"
      case ">": result += "&gt;"
      case "\"": result += "&quot;"
      case "'": result += "&#39;"
      case "\t", "\n": result.unicodeScalars.append(scalar)
      default: result.unicodeScalars.append(scalar.isUnsafeToPrint ? "\u{FFFD}" : scalar)
      }
    }
    return result
  }
}
