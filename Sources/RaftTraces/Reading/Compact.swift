/// An optional integer in one word instead of two. A trace stores several for each of its lines.
@propertyWrapper
struct Compact: Hashable, Sendable {
  private var raw: Int

  init(wrappedValue: Int?) { raw = wrappedValue ?? .min }

  var wrappedValue: Int? {
    get { raw == .min ? nil : raw }
    set { raw = newValue ?? .min }
  }
}
