extension StyledText {
  /// The text with everything in single quotation marks, such as ‘x’, in the role of a value.
  var markingValues: StyledText {
    // The last byte of ‘. Few lines have one, and every line is asked.
    guard spans.contains(where: { $0.style.role != .value && $0.text.utf8.contains(0x98) }) else { return self }
    var result = StyledText()
    var isInside = false
    for span in spans {
      var (rest, value) = (span.text.unicodeScalars[...], span.style)
      value.role = .value
      while let mark = rest.firstIndex(of: isInside ? "’" : "‘") {
        let end = isInside ? rest.index(after: mark) : mark
        result.append(String(rest[..<end]), isInside ? value : span.style)
        rest = rest[end...]
        isInside.toggle()
      }
      result.append(String(rest), isInside ? value : span.style)
    }
    return result
  }
}
