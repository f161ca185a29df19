extension CellBuffer {
  /// Renders the buffer as plain text, for tests and documentation. Trailing spaces are removed unless `trimsLines` is false.
  public func picture(trimsLines: Bool = true) -> String {
    lines(trimming: trimsLines ? " " : nil) { cell in cell.isContinuation ? "" : String(cell.character) }
  }

  /// Renders each cell's style role as its ``StyleRole/letter``, with `.` for plain text. Trailing dots are removed.
  public func rolePicture() -> String {
    lines(trimming: StyleRole.text.letter) { cell in String(cell.style.role.letter) }
  }

  /// Renders the style role of each cell's background as a letter, with `.` for cells that have none.
  public func surfacePicture() -> String {
    lines(trimming: StyleRole.text.letter) { cell in String(cell.style.surface?.letter ?? StyleRole.text.letter) }
  }

  /// Renders each cell's own attributes as a hex digit (bold 1, underline 2, reverse 4, dim 8), with `.` for none.
  public func attributePicture() -> String {
    lines(trimming: ".") { cell in
      let bits = cell.style.attributes.rawValue
      return bits == 0 ? "." : String(bits, radix: 16)
    }
  }

  private func lines(trimming trailing: Character?, _ show: (Cell) -> String) -> String {
    (0..<size.height).map { y in
      var line = row(y).map(show).joined()
      while let trailing, line.last == trailing { line.removeLast() }
      return line
    }.joined(separator: "\n")
  }
}
