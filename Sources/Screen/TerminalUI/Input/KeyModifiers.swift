/// The modifier keys held during a key press.
package struct KeyModifiers: OptionSet, Hashable, Sendable {
  /// The bit mask, in the encoding that terminals use.
  package let rawValue: UInt8

  package init(rawValue: UInt8) { self.rawValue = rawValue }

  package static let shift = KeyModifiers(rawValue: 1)
  /// Alt, also called Meta or Option.
  package static let alt = KeyModifiers(rawValue: 2)
  package static let control = KeyModifiers(rawValue: 4)
  /// Super, Hyper, or a Meta key that is distinct from Alt.
  package static let `super` = KeyModifiers(rawValue: 8)
}
