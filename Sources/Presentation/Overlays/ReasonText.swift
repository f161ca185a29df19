import TerminalUI

/// Wraps the lines of an explanation. List items get a hanging indent, and paragraphs don't.
struct ReasonText {
  let glyphs: GlyphSet
  let width: Int

  func wrap(_ line: StyledText) -> [StyledText] {
    if line.isEmpty { return [line] }
    let start = line.spans.first?.text ?? ""
    let isItem = start.hasPrefix("  ") || start.hasPrefix(glyphs.pointer)
    return glyphs.show(line).wrapped(toColumns: width, hangingIndent: isItem ? 6 : 0)
  }

  /// Wraps lines, giving each resulting row the click target of its original line.
  func wrap(_ lines: [StyledText], _ targets: [HitArea.Target?]) -> (lines: [StyledText], targets: [HitArea.Target?]) {
    var result: (lines: [StyledText], targets: [HitArea.Target?]) = ([], [])
    for (position, line) in lines.enumerated() {
      let parts = wrap(line)
      result.lines += parts
      result.targets += parts.map { _ in targets.indices.contains(position) ? targets[position] : nil }
    }
    return result
  }
}
