extension String {
  /// The lines without their terminators. A trailing newline does not produce an empty last line.
  ///
  /// Splits on bytes because Swift treats CRLF as a single `Character`.
  var lines: [String] {
    var lines = utf8.split(separator: 0x0a, omittingEmptySubsequences: false).map { line in
      String(Substring(line.last == 0x0d ? line.dropLast() : line))
    }
    if lines.last?.isEmpty == true { lines.removeLast() }
    return lines
  }
}
