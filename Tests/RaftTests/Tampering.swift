@_spi(Reflection) import Swift

/// Changes a stored field, be it private: states that cannot be are made so.
///
/// - Parameter path: names of fields with dots between them, each in the struct before it.
func tamper<Whole, Field>(_ whole: inout Whole, _ path: String, _ change: (inout Field) throws -> Void) throws {
  var (offset, type): (Int, Any.Type) = (0, Whole.self)
  for name in path.split(separator: ".") {
    let isMissing = _forEachField(of: type) { fieldName, fieldOffset, fieldType, _ in
      guard String(cString: fieldName) == name else { return true }
      (offset, type) = (offset + fieldOffset, fieldType)
      return false
    }
    precondition(!isMissing, "there is no field \(name)")
  }
  precondition(type == Field.self, "\(path) is a \(type)")
  try withUnsafeMutablePointer(to: &whole) {
    try change(&(UnsafeMutableRawPointer($0) + offset).assumingMemoryBound(to: Field.self).pointee)
  }
}

/// A copy of a state in which one field holds something else.
func tampered<Whole, Field>(_ whole: Whole, _ path: String, _ value: Field) throws -> Whole {
  var copy = whole
  try tamper(&copy, path) { (field: inout Field) in field = value }
  return copy
}
