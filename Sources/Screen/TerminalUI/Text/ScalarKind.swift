/// How a Unicode scalar is laid out in the cell grid.
enum ScalarKind: Hashable, Sendable {
  /// A scalar that occupies one or two columns.
  case spacing(width: Int)
  /// A mark that combines with the preceding scalar.
  case mark
  /// An invisible, zero-width scalar, which is omitted.
  case dropped
  /// A scalar that must not be sent to the terminal unchanged, such as a control character.
  case unshowable

  /// Classifies a scalar by its general category and width.
  init(_ scalar: Unicode.Scalar) {
    switch scalar.value {
    case 0x20..<0x7F:
      self = .spacing(width: 1)
    case 0x1160...0x11FF, 0xD7B0...0xD7FF:
      // Vowels and final consonants of conjoining Hangul are drawn inside the initial consonant's two columns.
      self = .mark
    case 0xFE00...0xFE0F, 0xE0100...0xE01EF:
      self = .dropped
    default:
      self = Self.kind(byCategoryOf: scalar)
    }
  }

  private static func kind(byCategoryOf scalar: Unicode.Scalar) -> ScalarKind {
    switch scalar.properties.generalCategory {
    case .nonspacingMark, .enclosingMark: .mark
    case .format: .dropped
    case .control, .surrogate, .privateUse, .unassigned, .lineSeparator, .paragraphSeparator: .unshowable
    default: .spacing(width: WideScalars.contains(scalar) ? 2 : 1)
    }
  }
}
