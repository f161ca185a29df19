/// Builds the Content-Security-Policy for a self-contained HTML page.
package enum ContentSecurityPolicy {
  /// Returns a policy that allows exactly this inline script and this inline style sheet, and no network requests.
  package static func allowing(script: String, style: String) -> String {
    "default-src 'none'; script-src \(source(for: script)); style-src \(source(for: style)); base-uri 'none'; form-action 'none'"
  }

  /// Returns the `'sha256-…'` source expression that allows an inline element with this content.
  package static func source(for content: String) -> String {
    // Convert to standard base64, in which 32 bytes need one padding character.
    let digest: String = Base64URL.text(of: SHA256.digest(Array(content.utf8)))
    return "'sha256-\(digest.replacing(text: "-", with: "+").replacing(text: "_", with: "/"))='"
  }
}
