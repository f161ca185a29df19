/// A value behind one pointer: whoever holds it moves the pointer, not the value. Copies share it until one of them changes it.
///
/// To copy a large struct is to count a reference for each array in it, and the compiler writes that code again for every type that contains it.
@propertyWrapper @usableFromInline
package struct Boxed<Value: Sendable>: Sendable {
  /// Only whoever holds the one reference changes it.
  @usableFromInline
  final class Held: @unchecked Sendable {
    @usableFromInline @exclusivity(unchecked) var value: Value

    @inlinable
    init(_ value: Value) { self.value = value }
  }

  @usableFromInline var held: Held

  @inlinable
  package init(wrappedValue: Value) { held = Held(wrappedValue) }

  @inlinable
  package var wrappedValue: Value {
    @inline(__always) _read { yield held.value }
    @inline(__always) _modify {
      if !isKnownUniquelyReferenced(&held) { makeOwn() }
      yield &held.value
    }
    set { held = Held(newValue) }
  }

  @inlinable @inline(never)
  mutating func makeOwn() { held = Held(held.value) }
}

extension Boxed: Equatable where Value: Equatable {
  @usableFromInline
  package static func == (left: Self, right: Self) -> Bool { left.wrappedValue == right.wrappedValue }
}

extension Boxed: Hashable where Value: Hashable {
  @usableFromInline
  package func hash(into hasher: inout Hasher) { hasher.combine(wrappedValue) }
}
