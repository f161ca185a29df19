import Foundation
import TestSupport
import Testing

/// Compares test output with golden files. `FASTRAFT_RECORD=1` regenerates the files; review the diff before you commit it.
enum Recording {
  static let isOn = ProcessInfo.processInfo.environment["FASTRAFT_RECORD"] == "1"

  /// The package's root directory.
  static let root = SourceTree.root

  /// Compares `text` with the golden file `Screens/NAME.txt`.
  static func expect(_ text: String, as name: String, sourceLocation: SourceLocation = #_sourceLocation) throws {
    let file = root.appendingPathComponent("Tests/Screen/PresentationTests/Screens/\(name).txt")
    if isOn {
      try Data(text.utf8).write(to: file)
      return
    }
    let recorded = try String(contentsOf: file, encoding: .utf8)
    #expect(text == recorded, "the screen differs from Screens/\(name).txt", sourceLocation: sourceLocation)
  }
}
