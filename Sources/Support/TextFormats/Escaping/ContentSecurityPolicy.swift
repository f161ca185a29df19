/// Builds the Content-Security-Policy for a self-contained HTML page.
package enum ContentSecurityPolicy {
  /// Returns a policy that allows exactly this inline script and this inline style sheet, and no network requests.
  package static func allowing(script: String, style: String) -> String {
    "default-src 'none'; script-src \(source(for: script)); style-src \(source(for: style)); base-uri 'none'; form-action 'none'"
  }

  /// Returns the `'sha256-…'` source expression that allows an inline element with this content.
  package static func source(for content: String) -> String { "'sha256-\(base64(SHA256.digest(Array(content.utf8))))'" }

  private static func base64(_ bytes: [UInt8]) -> String {
    let alphabet: [Character] = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/")
    var text: String = ""
    for start in stride(from: 0, to: bytes.count, by: 3) {
      let group: ArraySlice<UInt8> = bytes[start...].prefix(3)
      let bits: Int = group.reduce(0) { $0 << 8 | Int($1) } << (8 * (3 - group.count))
      for digit in 0..<4 { text.append(digit <= group.count ? alphabet[(bits >> (18 - 6 * digit)) & 63] : "=") }
    }
    return text
  }
}
