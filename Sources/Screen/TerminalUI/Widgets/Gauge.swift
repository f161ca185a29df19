/// A progress bar for votes, showing how many are received, in flight and missing.
package struct Gauge: Hashable, Sendable {
  /// The number of votes received.
  package var filled: Int
  /// The number of votes in flight.
  package var pending: Int
  package var total: Int
  /// The style role of the part of the bar that shows received votes.
  package var role: StyleRole

  package init(filled: Int, pending: Int = 0, total: Int, role: StyleRole = .tallyFilled) {
    self.filled = filled
    self.pending = pending
    self.total = total
    self.role = role
  }

  /// Renders the bar as text, one cell per vote.
  package func text(glyphs: GlyphSet) -> StyledText {
    let full = max(0, min(filled, total))
    let half = max(0, min(pending, total - full))
    return StyledText(String(repeating: glyphs.barFull, count: full), role)
      + StyledText(String(repeating: glyphs.barHalf, count: half), role == .tallyFilled ? .tallyPending : role)
      + StyledText(String(repeating: glyphs.barEmpty, count: max(0, total - full - half)), .tallyEmpty)
  }
}
