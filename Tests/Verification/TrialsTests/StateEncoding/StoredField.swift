import StoredFields

/// A type's name without its module, such as `Replica` or `FastProposer.Pending`.
func typeName(_ type: Any.Type) -> String { String(reflecting: type).replacing(ownModule, with: "") }

/// The prefix of a type's name in the modules whose state is encoded.
var ownModule: Regex<Substring> { /(?:Raft|Simulation|Runs|StateSearch|Exploration|RandomSchedules|Trials)\./ }

/// A stored field's name in the source. Boxed fields are stored with a leading underscore.
func fieldName(_ stored: String) -> String { String(stored.trimmingPrefix("_")) }

/// A stored field of a type. Fields are found by reflection, so none can be overlooked.
struct StoredField {
  /// The field's name, or its dot-separated path if it is in a nested struct.
  var name: String
  /// The offset in bytes.
  var offset: Int
  var type: Any.Type

  /// Returns the fields of a type, flattening the nested structs for which `isFlattened` returns true.
  static func all(of type: Any.Type, isFlattened: (Any.Type) -> Bool) -> [StoredField] {
    FieldLayout.all(of: type).flatMap { layout -> [StoredField] in
      let field = StoredField(name: fieldName(layout.name), offset: layout.offset, type: layout.type)
      guard layout.isStruct && isFlattened(field.type) else { return [field] }
      return all(of: field.type, isFlattened: isFlattened).map {
        StoredField(name: "\(field.name).\($0.name)", offset: field.offset + $0.offset, type: $0.type)
      }
    }
  }

  /// Reads the field from the value at `base`.
  func value(in base: UnsafeMutableRawPointer) -> Any {
    func read<Value>(_ type: Value.Type) -> Any { (base + offset).assumingMemoryBound(to: Value.self).pointee }
    return _openExistential(type, do: read)
  }

  /// Overwrites the field. `value` must have the field's type.
  func put(_ value: Any, in base: UnsafeMutableRawPointer) {
    func write<Value>(_ value: Value) { (base + offset).assumingMemoryBound(to: Value.self).pointee = value }
    _openExistential(value, do: write)
  }

  /// Calls `change` on `whole` with this field set to `value`. If `whole` is a class instance, the field's old value is restored
  /// afterwards.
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
