import Foundation
import TestSupport
import Testing

/// The build keeps the modules' arrows downwards. What it cannot see is a circle of folders inside a module: this looks at who names whose
/// types there.
@Suite struct FolderArrowTests {
  @Test(arguments: try FileManager.default.contentsOfDirectory(atPath: SourceTree.root.appending(path: "Sources").path).sorted())
  func foldersOfAModuleMakeNoCircle(module: String) throws {
    let arrows = try FolderArrows(module: module)
    #expect(arrows.circle == nil)
  }

  /// Many modules have one folder, so a reader that finds nothing would pass above.
  @Test func theArrowsOfRealFoldersAreSeen() throws {
    #expect(try FolderArrows(module: "RaftSimulation").arrows["Cluster"]?.contains("Network") == true)
  }

  @Test func aCircleIsFound() {
    var arrows = FolderArrows(files: [
      "Disk/Disk.swift": "public struct Disk { var node: Node }", "Node/Node.swift": "struct Node {}\n// a Disk in a comment is no arrow",
    ])
    #expect(arrows.circle == nil)
    arrows = FolderArrows(files: ["Disk/Disk.swift": "struct Disk { var node: Node }", "Node/Node.swift": "struct Node { let disk: Disk }"])
    #expect(arrows.circle == ["Disk", "Node"])
  }
}
