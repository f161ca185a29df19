@_spi(Reflection) import Swift

/// What a type is called within its module, such as `Replica` or `FastProposer.Pending`.
func typeName(_ type: Any.Type) -> String { String(reflecting: type).replacing(/Raft[A-Za-z]*\./, with: "") }

/// What a stored field is called in the sources: one in a box is stored with an underscore.
func fieldName(_ stored: String) -> String { String(stored.trimmingPrefix("_")) }

/// A stored field of a type, found by reflection, so that nobody can forget one.
struct StoredField {
  /// Its name; behind dots where it lies in a struct within the type.
  var name: String
  /// Where it begins, in bytes.
  var offset: Int
  var type: Any.Type

  /// The fields of a type, those of structs in it instead of these where `isTakenApart` says so.
  static func all(of type: Any.Type, isTakenApart: (Any.Type) -> Bool) -> [StoredField] {
    var fields: [StoredField] = []
    _ = _forEachField(of: type, options: _EachFieldOptions(rawValue: type is AnyClass ? 1 : 0)) { name, offset, type, kind in
      let field = StoredField(name: fieldName(String(cString: name)), offset: offset, type: type)
      if kind == .struct && isTakenApart(type) {
        fields += all(of: type, isTakenApart: isTakenApart).map {
          StoredField(name: "\(field.name).\($0.name)", offset: offset + $0.offset, type: $0.type)
        }
      } else {
        fields.append(field)
      }
      return true
    }
    return fields
  }

  /// What it holds.
  func value(in base: UnsafeMutableRawPointer) -> Any {
    func read<Value>(_ type: Value.Type) -> Any { (base + offset).assumingMemoryBound(to: Value.self).pointee }
    return _openExistential(type, do: read)
  }

  /// Puts a value of its type there.
  func put(_ value: Any, in base: UnsafeMutableRawPointer) {
    func write<Value>(_ value: Value) { (base + offset).assumingMemoryBound(to: Value.self).pointee = value }
    _openExistential(value, do: write)
  }

  /// What `change` makes of a value of which this field holds something else. An object is as it was afterwards.
  func withValue<Whole, Result>(_ value: Any, in whole: Whole, _ change: (Whole) -> Result) -> Result {
    if Swift.type(of: whole) is AnyClass {
      let base = Unmanaged.passUnretained(whole as AnyObject).toOpaque()
      let before = self.value(in: base)
      put(value, in: base)
      defer { put(before, in: base) }
      return change(whole)
    }
    var copy = whole
    withUnsafeMutablePointer(to: &copy) { put(value, in: UnsafeMutableRawPointer($0)) }
    return change(copy)
  }
}
