import StoredFields

/// Mutates a stored property, even a private one, in order to build an invalid state.
///
/// - Parameter path: The dot-separated names of nested struct fields.
func tamper<Whole, Field>(_ whole: inout Whole, _ path: String, _ change: (inout Field) throws -> Void) throws {
  var offset = 0
  var type: Any.Type = Whole.self
  for name in path.split(separator: ".") {
    guard let field = FieldLayout.all(of: type).first(where: { $0.name == name }) else { preconditionFailure("there is no field \(name)") }
    offset += field.offset
    type = field.type
  }
  precondition(type == Field.self, "\(path) is a \(type)")
  try withUnsafeMutablePointer(to: &whole) {
    try change(&(UnsafeMutableRawPointer($0) + offset).assumingMemoryBound(to: Field.self).pointee)
  }
}

/// Returns a copy of `whole` with one field replaced.
func tampered<Whole, Field>(_ whole: Whole, _ path: String, _ value: Field) throws -> Whole {
  var copy = whole
  try tamper(&copy, path) { (field: inout Field) in field = value }
  return copy
}
