import Foundation
import TestSupport
import Testing

@Suite("The guides to the code match the tree") struct ArchitectureTests {
  /// The folders of Presentation, from the top down.
  private static let screenFolders = ["Shell/Tables", "Features", "Shell", "Board", "Session", "Kit"]

  @Test("Only the tables and other features name a feature") func screenFolders() throws {
    let arrows = try FolderArrows(module: SourceModule(layer: "Screen", name: "Presentation")).arrows
    #expect(arrows["Shell/Tables"]?.contains("Features/Race") == true)
    for (folder, named) in arrows {
      let level = try #require(Self.level(of: folder), "\(folder) is in no known folder")
      #expect(named.filter { Self.level(of: $0) ?? 0 < level } == [], "\(folder) names a folder above it")
    }
  }

  @Test("Every file of the reading order exists") func readingOrder() throws {
    let text = try SourceTree.text("Documentation/Internals/Architecture.md")
    let section = try #require(text.components(separatedBy: "\n## ").first { $0.hasPrefix("Reading order") })
    let paths = section.matches(of: #/`([^`]+\.swift)`/#).map { "Sources/\($0.1)" }
    #expect(paths.count >= 20)
    #expect(Set(paths).subtracting(try SourceTree.files(below: "Sources", suffix: ".swift")) == [])
  }

  @Test("Every other file or folder that is named exists", arguments: ["Architecture", "Extending"]) func paths(page: String) throws {
    let text = try SourceTree.text("Documentation/Internals/\(page).md")
    let paths = text.matches(of: #/`([\w+]+(?:/[\w+]+)+|[\w+/]+\.swift)`/#).map { "/\($0.1)" }
    let files = try SourceTree.files(below: "Sources", suffix: "").map { "/\($0)/" }.joined()
    #expect(paths.count > 10)
    #expect(paths.filter { !files.contains($0 + "/") } == [])
  }

  private static func level(of folder: String) -> Int? { screenFolders.firstIndex { folder.hasPrefix($0) } }
}
