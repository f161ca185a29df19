extension StyledText {
  /// A copy in which single-quoted text, such as ‘x’, has the `value` role.
  var markingValues: StyledText {
    // Return early if no span can contain an opening quote (‘), whose last UTF-8 byte is 0x98. This check pays off because every line is
    // processed and few contain a quote.
    func mayHaveQuote(_ span: Span) -> Bool {
      var text: String = span.text
      return span.style.role != .value && text.withUTF8 { $0.contains(0x98) }
    }
    guard spans.contains(where: mayHaveQuote) else { return self }
    var result = StyledText()
    var isInside = false
    for span in spans {
      var rest = span.text.unicodeScalars[...]
      var value = span.style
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
