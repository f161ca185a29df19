/// Where a struct or class stores one of its fields.
///
/// `Mirror` gives no offsets, and Apple's SDKs hide the standard library's `_forEachField`. This calls the runtime functions behind both.
package struct FieldLayout {
  package let name: String
  /// The offset in bytes.
  package let offset: Int
  package let type: Any.Type

  /// `MetadataKind::Struct` in Swift's ABI.
  private static let structKind: UInt = 0x200

  package var isStruct: Bool { metadataKind(of: type) == Self.structKind }

  /// Returns the stored fields of a type, including private ones.
  package static func all(of owner: Any.Type) -> [FieldLayout] {
    (0..<fieldCount(of: owner)).map { index in
      var metadata = FieldMetadata()
      let type = fieldType(of: owner, at: index, metadata: &metadata)
      defer { metadata.freeName?(metadata.name) }
      let name = metadata.name.map { String(cString: $0) } ?? ""
      return FieldLayout(name: name, offset: fieldOffset(of: owner, at: index), type: type)
    }
  }
}

/// Has the layout of the runtime's `_FieldReflectionMetadata`.
private struct FieldMetadata {
  var name: UnsafePointer<CChar>?
  var freeName: (@convention(c) (UnsafePointer<CChar>?) -> Void)?
  var isStrong: Bool = false
  var isVariable: Bool = false
}

@_silgen_name("swift_getMetadataKind")
private func metadataKind(of type: Any.Type) -> UInt

@_silgen_name("swift_reflectionMirror_recursiveCount")
private func fieldCount(of owner: Any.Type) -> Int

@_silgen_name("swift_reflectionMirror_recursiveChildMetadata")
private func fieldType(of owner: Any.Type, at index: Int, metadata: UnsafeMutablePointer<FieldMetadata>) -> Any.Type

@_silgen_name("swift_reflectionMirror_recursiveChildOffset")
private func fieldOffset(of owner: Any.Type, at index: Int) -> Int
