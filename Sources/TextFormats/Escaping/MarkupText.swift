/// Escapes text for HTML and SVG.
///
/// Like the other escapers, it works on Unicode scalars. A delimiter next to a combining or prepending mark is part of a larger
/// `Character`, but a parser still sees the delimiter.
public enum MarkupText {
  /// Text for an element's content or a quoted attribute. Scalars that are unsafe to print become U+FFFD, except tab and line feed.
  public static func escaped(_ text: String) -> String {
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
