import Foundation
import TextFormats

/// A headless browser, if one is installed: `FASTRAFT_BROWSER`, or Chromium.
package enum Browser {
  package static let path: String? = {
    let environment = ProcessInfo.processInfo.environment
    if let browser = environment["FASTRAFT_BROWSER"] { return browser }
    let folders = environment["PATH"]?.split(separator: ":").map(String.init) ?? []
    let names = ["chromium", "chromium-browser", "google-chrome"]
    return folders.flatMap { folder in names.map { "\(folder)/\($0)" } }.first(where: FileManager.default.isExecutableFile)
  }()

  package static let skipReason = "no browser: install chromium, or name one with FASTRAFT_BROWSER"

  /// Opens a page and runs a script in it, which can call `press(key)`, `text(selector)` and finally `report(strings)`.
  package static func report(from page: String, script body: String) throws -> [String] {
    let script = """
      const press = (key) => document.dispatchEvent(new KeyboardEvent("keydown", { key }));
      const text = (selector) => document.querySelector(selector).textContent;
      const report = (strings) => { document.title = encodeURIComponent(JSON.stringify(strings.map(String))); };
      \(body)
      """
    let allowed = page.replacing("script-src ", with: "script-src \(ContentSecurityPolicy.source(for: script)) ", maxReplacements: 1)
    let document = try document(of: allowed.replacing("</body>", with: "<script>\(script)</script></body>"))
    let title = document.components(separatedBy: "<title>").dropFirst().first?.prefix { $0 != "<" }.removingPercentEncoding
    return try JSONDecoder().decode([String].self, from: Data((title ?? "").utf8))
  }

  private static func document(of page: String) throws -> String {
    let folder = FileManager.default.temporaryDirectory.appending(path: "fastraft-page-\(UUID().uuidString)")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    let file = folder.appending(path: "run.html")
    try page.write(to: file, atomically: true, encoding: .utf8)
    // Virtual time keeps the tests independent of the machine's speed. Host name resolution is disabled.
    let arguments = [
      "--headless=new", "--no-sandbox", "--disable-gpu", "--user-data-dir=\(folder.path)/profile", "--host-resolver-rules=MAP * ~NOTFOUND",
      "--virtual-time-budget=5000", "--dump-dom", file.absoluteString,
    ]
    return try Invocation(program: path!, arguments: arguments).run().output
  }
}
