import Testing

/// The compiler rejects cycles between modules, but not between the folders of one module. These tests check the folders' type references.
@Suite struct FolderArrowTests {
  @Test(arguments: try SourceModule.all()) func foldersHaveNoCycles(module: SourceModule) throws {
    let arrows = try FolderArrows(module: module)
    #expect(arrows.circle == nil)
  }

  /// Checks that dependencies between folders are detected at all. `foldersHaveNoCycles` cannot require this, because many modules have
  /// only one folder.
  @Test func realDependenciesAreFound() throws {
    let simulation = SourceModule(layer: "Simulator", name: "Simulation")
    #expect(try FolderArrows(module: simulation).arrows["Cluster"]?.contains("Network") == true)
  }

  @Test func aCycleIsFound() {
    var arrows = FolderArrows(files: [
      "Disk/Disk.swift": "public struct Disk { var node: Node }",
      "Node/Node.swift": "import Disk\nstruct Node {}\n// a Disk in a comment is no arrow",
    ])
    #expect(arrows.circle == nil)
    arrows = FolderArrows(files: ["Disk/Disk.swift": "struct Disk { var node: Node }", "Node/Node.swift": "struct Node { let disk: Disk }"])
    #expect(arrows.circle == ["Disk", "Node"])
  }

  @Test func onlyADeclarationHidesATypeOfAnotherFolder() {
    let arrows = FolderArrows(files: [
      "Disk/Disk.swift": "struct Disk {}",
      "Nested/Node.swift": "struct Node { enum Disk {} }",
      "Pattern/Match.swift": "func match() { if case (Disk.full, _) = pair {} }",
    ])
    #expect(arrows.arrows["Nested"] == [])
    #expect(arrows.arrows["Pattern"] == ["Disk"])
  }
}
