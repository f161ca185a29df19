import TextFormats

/// A template for an exported web page. All pages share the outer HTML, the style sheet and the drawing code in pictures.js.
package struct WebPage: Sendable {
  package static let run: WebPage = WebPage(body: PackageResources.run_page_html, script: PackageResources.run_page_js)
  package static let race: WebPage = WebPage(body: PackageResources.race_page_html, script: PackageResources.race_page_js)

  private let fixedParts: [String: String]

  private init(body: [UInt8], script: [UInt8]) {
    let script: String = String(decoding: PackageResources.pictures_js + script, as: UTF8.self)
    let style: String = String(decoding: PackageResources.page_css, as: UTF8.self)
    fixedParts = [
      "body": String(decoding: body, as: UTF8.self), "script": script, "style": style,
      "policy": ContentSecurityPolicy.allowing(script: script, style: style),
    ]
  }

  /// Returns the page's HTML.
  ///
  /// - Parameter data: JSON for the page's script. The script inserts strings into the document as plain text, never as HTML.
  package func text(title: String, data: String) -> String {
    var values: [String: String] = fixedParts
    values["title"] = MarkupText.escaped(title)
    values["data"] = JSONText.embeddedInScript(data)
    return TextTemplate.fill(PackageResources.page_html, with: values)
  }
}

extension String {
  package var json: String { JSONText.string(self) }
}

extension Sequence {
  package func jsonArray(_ encode: (Element) -> String) -> String { JSONText.array(map(encode)) }
}

extension Optional {
  package func jsonOrNull(_ encode: (Wrapped) -> String) -> String { map(encode) ?? "null" }
}
