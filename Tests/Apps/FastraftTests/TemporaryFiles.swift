import Foundation

/// A temporary directory that is removed after the test.
final class TemporaryFiles {
  let directory: URL

  init() throws {
    directory = FileManager.default.temporaryDirectory.appendingPathComponent("fastraft-files-\(UUID().uuidString)")
    try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
  }

  deinit { try? FileManager.default.removeItem(at: directory) }

  func write(_ text: String, to name: String) throws { try Data(text.utf8).write(to: file(name)) }

  func write(_ bytes: [UInt8], to name: String) throws { try Data(bytes).write(to: file(name)) }

  func file(_ name: String) -> URL { directory.appendingPathComponent(name) }
}
