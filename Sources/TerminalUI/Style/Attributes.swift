/// Text attributes other than colour.
public struct Attributes: OptionSet, Hashable, Sendable {
  public let rawValue: UInt8

  public init(rawValue: UInt8) { self.rawValue = rawValue }

  /// In the log matrix, marks committed entries.
  public static let bold = Attributes(rawValue: 1)
  /// In the log matrix, marks entries changed by the current event.
  public static let underline = Attributes(rawValue: 2)
  /// Swaps foreground and background. Reserved for the cursor.
  public static let reverse = Attributes(rawValue: 4)
  public static let dim = Attributes(rawValue: 8)

  /// The attribute names used in theme files, in bit order.
  public static let named: [(name: String, attribute: Attributes)] = [
    ("bold", .bold), ("underline", .underline), ("reverse", .reverse), ("dim", .dim),
  ]
}
