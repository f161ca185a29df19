/// Horizontal text alignment.
package enum Alignment: Hashable, Sendable, CaseIterable {
  case left
  /// Centres the text. If the padding is odd, the extra column goes on the right.
  case center
  case right
}
