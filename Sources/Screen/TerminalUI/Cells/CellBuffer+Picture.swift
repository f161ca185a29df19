extension CellBuffer {
  /// Renders the buffer as plain text. Trailing spaces are removed unless `trimsLines` is false.
  package func picture(trimsLines: Bool = true) -> String {
    (0..<size.height).map { y in
      var line = row(y).map { $0.isContinuation ? "" : String($0.character) }.joined()
      while trimsLines && line.last == " " { line.removeLast() }
      return line
    }.joined(separator: "\n")
  }
}
