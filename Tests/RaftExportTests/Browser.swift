import Foundation

/// A browser without a window, where the machine has one: `FASTRAFT_BROWSER`, or Chromium.
enum Browser {
  static let path: String? = {
    let environment = ProcessInfo.processInfo.environment
    if let browser = environment["FASTRAFT_BROWSER"] { return browser }
    let folders = environment["PATH"]?.split(separator: ":").map(String.init) ?? []
    let names = ["chromium", "chromium-browser", "google-chrome"]
    return folders.flatMap { folder in names.map { "\(folder)/\($0)" } }.first(where: FileManager.default.isExecutableFile)
  }()

  static let skipReason = "no browser: install chromium, or name one with FASTRAFT_BROWSER"

  /// Opens a page, runs a script in it, and returns the document as it is then.
  static func document(of page: String, after script: String) throws -> String {
    let folder = FileManager.default.temporaryDirectory.appending(path: "fastraft-page-\(UUID().uuidString)")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    let file = folder.appending(path: "run.html")
    try page.replacing("</body>", with: "<script>\(script)</script></body>").write(to: file, atomically: true, encoding: .utf8)
    let process = Process()
    process.executableURL = URL(filePath: path!)
    // Time is the browser's own, and does not pass while nothing waits for it. No host has an address: the page has to do without.
    process.arguments = [
      "--headless=new", "--no-sandbox", "--disable-gpu", "--user-data-dir=\(folder.path)/profile", "--host-resolver-rules=MAP * ~NOTFOUND",
      "--virtual-time-budget=5000", "--dump-dom", file.absoluteString,
    ]
    let output = Pipe()
    process.standardOutput = output
    process.standardError = FileHandle.nullDevice
    try process.run()
    let document = output.fileHandleForReading.readDataToEndOfFile()
    process.waitUntilExit()
    return String(decoding: document, as: UTF8.self)
  }
}
