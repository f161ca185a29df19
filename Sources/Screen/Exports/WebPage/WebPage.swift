import BuiltInFiles
import TextFormats

/// A template for an exported web page. All pages share the outer HTML, the style sheet, the painter of the web page and pictures.js.
package struct WebPage: Sendable {
  package static let run = WebPage("run-page")
  package static let lesson = WebPage("lesson-page")
  package static let race = WebPage("race-page")

  private let fixedParts: [String: String]

  /// The modules of `Web/src/painter`, each after those that it imports.
  private static let painterFiles: [String] = ["pen.js", "ring.js", "cluster.js", "table.js", "counts.js", "painter.js"]

  /// The painter as a plain script, which defines only the class `ScenePainter`.
  private static var painter: String {
    let modules = painterFiles.flatMap { BuiltInFile.text($0).split(atText: "\n") }
    let lines = modules.filter { !$0.hasPrefix("import ") }.map { $0.hasPrefix("export ") ? $0.dropFirst("export ".count) : $0[...] }
    return "const ScenePainter = (() => {\n" + lines.joined(separator: "\n") + "return ScenePainter;\n})();\n"
  }

  private init(_ name: String) {
    let script: String = "\"use strict\";\n" + Self.painter + BuiltInFile.text("pictures.js") + BuiltInFile.text("\(name).js")
    let style: String = BuiltInFile.text("page.css")
    fixedParts = [
      "body": BuiltInFile.text("\(name).html"), "script": script, "style": style,
      "policy": ContentSecurityPolicy.allowing(script: script, style: style),
    ]
  }

  /// Returns the page's HTML.
  ///
  /// - Parameters:
  ///   - data: JSON for the page's script. The script inserts strings into the document as plain text, never as HTML.
  ///   - withoutScript: HTML that is shown only if the script does not run.
  package func text(title: String, data: String, withoutScript: String = "") -> String {
    var values: [String: String] = fixedParts
    values["withoutScript"] = withoutScript
    values["title"] = MarkupText.escaped(title)
    values["data"] = JSONText.embeddedInScript(data)
    return TextTemplate.fill(Array(BuiltInFile.text("page.html").utf8), with: values)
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
