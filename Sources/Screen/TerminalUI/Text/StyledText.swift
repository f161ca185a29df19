/// A line of text made up of individually styled spans.
package struct StyledText: Hashable, Sendable {
  /// A run of text in a single style.
  package struct Span: Hashable, Sendable {
    package var text: String
    package var style: Style

    package init(_ text: String, _ style: Style) {
      self.text = text
      self.style = style
    }
  }

  /// The spans, from left to right.
  package private(set) var spans: [Span] = []

  package init(_ text: String = "", _ style: Style = .text) { append(text, style) }

  package init(_ text: String, _ role: StyleRole, _ attributes: Attributes = []) { append(text, Style(role, attributes)) }

  /// Appends text, merging it into the last span if the styles match.
  package mutating func append(_ text: String, _ style: Style = .text) {
    if text.isEmpty { return }
    if spans.isEmpty {
      spans = [Span(text, style)]
    } else if spans[spans.count - 1].style == style {
      spans[spans.count - 1].text += text
    } else {
      spans.append(Span(text, style))
    }
  }

  package mutating func append(_ text: String, _ role: StyleRole, _ attributes: Attributes = []) { append(text, Style(role, attributes)) }

  package mutating func append(_ other: StyledText) {
    if isEmpty {
      self = other
      return
    }
    for span in other.spans { append(span.text, span.style) }
  }

  package static func + (left: StyledText, right: StyledText) -> StyledText {
    var sum = left
    sum.append(right)
    return sum
  }

  package static func += (left: inout StyledText, right: StyledText) { left.append(right) }

  /// The text without its styles.
  package var plain: String { spans.reduce("") { $0 + $1.text } }

  /// The display width in terminal columns.
  package var columns: Int { spans.reduce(0) { $0 + $1.text.columns } }

  package var isEmpty: Bool { spans.isEmpty }

  /// Returns a copy with `change` applied to the style of each span.
  package func restyled(_ change: (Style) -> Style) -> StyledText {
    var result = StyledText()
    for span in spans { result.append(span.text, change(span.style)) }
    return result
  }

  /// Pads the text with unstyled spaces to at least `width` columns. Used to align tables.
  package func padded(toColumns width: Int) -> StyledText {
    var result = self
    result.append(String.spaces(width - columns))
    return result
  }
}

extension StyledText: ExpressibleByStringInterpolation {
  /// String literals use the default style.
  package init(stringLiteral value: String) { self.init(value) }
}
