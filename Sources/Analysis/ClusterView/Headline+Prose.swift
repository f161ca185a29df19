// A trace's findings, a test's output, a title and the event log arrive as running text. This is the only place that divides it.
// The news composes its own sentences from their parts.
extension Headline {
  /// Joined with spaces, the sentences are the text again.
  package static func sentences(in prose: String) -> [String] {
    let pieces = pieces(of: prose, at: ".")
    return pieces.dropLast().map { $0 + "." } + pieces.suffix(1).filter { !$0.isEmpty }
  }

  /// Nil unless the text has one colon, and that is not part of a user's value.
  static func clauses(in prose: String) -> Clauses? {
    let pieces = pieces(of: prose, at: ":")
    let isQuoted = pieces[0].unicodeScalars.last { $0 == "‘" || $0 == "’" } == "‘"
    return pieces.count == 2 && !isQuoted ? Clauses(statement: pieces[0], cause: pieces[1]) : nil
  }

  /// Divides text wherever a space follows the mark.
  private static func pieces(of prose: String, at mark: Unicode.Scalar) -> [String] {
    var pieces: [String] = []
    var piece = String.UnicodeScalarView()
    for scalar in prose.unicodeScalars {
      if scalar == " " && piece.last == mark {
        pieces.append(String(piece.dropLast()))
        piece = String.UnicodeScalarView()
      } else {
        piece.append(scalar)
      }
    }
    return pieces + [String(piece)]
  }
}
