/// The modifier keys held during a key press.
public struct KeyModifiers: OptionSet, Hashable, Sendable {
  /// The bit mask, in the encoding that terminals use.
  public let rawValue: UInt8

  public init(rawValue: UInt8) { self.rawValue = rawValue }

  public static let shift = KeyModifiers(rawValue: 1)
  /// Alt, also called Meta or Option.
  public static let alt = KeyModifiers(rawValue: 2)
  public static let control = KeyModifiers(rawValue: 4)
  /// Super, Hyper, or a Meta key that is distinct from Alt.
  public static let `super` = KeyModifiers(rawValue: 8)
}
