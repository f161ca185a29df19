extension StyledText {
  /// Wraps the text to at most `width` columns, breaking at newlines and, where possible, at spaces. A word longer than a line is split
  /// between characters. Continuation lines are indented by `hangingIndent`. Returns no lines if `width` is less than 1.
  package func wrapped(toColumns width: Int, hangingIndent: Int = 0) -> [StyledText] {
    guard width > 0 else { return [] }
    if isLine(within: width) { return [self] }
    var wrapper = LineWrapper(width: width, indent: max(0, min(hangingIndent, width - 2)))
    for span in spans { wrapper.add(span.text) }
    return wrapper.finish().map(text)
  }

  private func text(of line: LineWrapper.Line) -> StyledText {
    var result = StyledText(.spaces(line.indent))
    var offset = 0
    for var span in spans {
      let count = span.text.utf8.count
      let start = max(line.bytes.lowerBound - offset, 0)
      let end = min(line.bytes.upperBound - offset, count)
      offset += count
      guard start < end else { continue }
      let part = span.text.withUTF8 { String(decoding: UnsafeBufferPointer(rebasing: $0[start..<end]), as: UTF8.self) }
      result.append(part, span.style)
    }
    return result
  }

  /// Fast check for text that fits on one line and has no trailing space to trim.
  private func isLine(within width: Int) -> Bool {
    var columns = 0
    for span in spans {
      guard let count = span.text.singleCellCount else { return false }
      columns += count
    }
    return columns <= width && spans.last?.text.utf8.last != UInt8(ascii: " ")
  }
}
