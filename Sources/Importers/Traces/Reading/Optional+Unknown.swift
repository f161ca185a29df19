// A trace may omit any field, so a comparison must say what it makes of an unknown value. Methods that begin with `is` are false for nil,
// and those that begin with `mayBe` are true.

extension Optional where Wrapped: Equatable {
  func mayBe(_ value: Wrapped) -> Bool { self == nil || self == value }
}

extension Optional where Wrapped: Comparable {
  func isAbove(_ limit: Wrapped) -> Bool { map { $0 > limit } ?? false }
  func isAtLeast(_ limit: Wrapped) -> Bool { map { $0 >= limit } ?? false }
  func isBelow(_ limit: Wrapped) -> Bool { map { $0 < limit } ?? false }

  func mayBeAbove(_ limit: Wrapped) -> Bool { map { $0 > limit } ?? true }
  func mayBeAtLeast(_ limit: Wrapped) -> Bool { map { $0 >= limit } ?? true }
  func mayBeBelow(_ limit: Wrapped) -> Bool { map { $0 < limit } ?? true }
}
