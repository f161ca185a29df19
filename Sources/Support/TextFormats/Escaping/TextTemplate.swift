/// Fills the `{{name}}` placeholders of a template.
package enum TextTemplate {
  /// Replaces each placeholder with its value, which the caller must already have escaped. Unknown placeholders are left unchanged, and so
  /// are placeholders inside the inserted values.
  package static func fill(_ template: [UInt8], with values: [String: String]) -> String {
    let (open, close): (UInt8, UInt8) = (UInt8(ascii: "{"), UInt8(ascii: "}"))
    var result: String = ""
    var copied: Int = 0
    for start in template.indices where template[start] == open && template[start...].starts(with: [open, open]) {
      let name: ArraySlice<UInt8> = template[(start + 2)...].prefix { $0 != open && $0 != close }
      guard template[name.endIndex...].starts(with: [close, close]), let value = values[String(decoding: name, as: UTF8.self)] else {
        continue
      }
      result += String(decoding: template[copied..<start], as: UTF8.self)
      result += value
      copied = name.endIndex + 2
    }
    return result + String(decoding: template[copied...], as: UTF8.self)
  }
}
