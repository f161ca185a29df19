/// The syntax of a ShiViz log, in which each event is a line of text followed by a line with its host and vector clock.
package enum ShiVizText {
  /// The two header lines of a log file. ShiViz reads the first as the regex for an event, and the second as the delimiter between
  /// executions.
  package static let header: String = #"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})"# + "\n\n"

  /// Returns an event's text on one line. ShiViz has no escapes, so line breaks become spaces and other unsafe scalars become U+FFFD.
  package static func escaped(_ text: String) -> String {
    var scalars: [Unicode.Scalar] = text.unicodeScalars.map { $0.properties.isWhitespace ? " " : $0.isUnsafeToPrint ? "\u{FFFD}" : $0 }
    // ShiViz would read a line of the form "word {" as a host and its clock. A second space prevents that.
    if let space = scalars.firstIndex(of: " "), scalars.dropFirst(space + 1).first == "{" { scalars.insert(" ", at: space) }
    return String(String.UnicodeScalarView(scalars))
  }
}
