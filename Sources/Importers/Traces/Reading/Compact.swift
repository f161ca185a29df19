/// Stores an optional `Int` in 8 bytes instead of 16, using `Int.min` for nil. A trace keeps several of these for every line.
@propertyWrapper
struct Compact: Hashable, Sendable {
  private var raw: Int

  init(wrappedValue: Int?) { raw = wrappedValue ?? .min }

  var wrappedValue: Int? {
    get { raw == .min ? nil : raw }
    set { raw = newValue ?? .min }
  }
}
