import BuiltInFiles
import TestSupport
import Testing

@Suite("Built-in files") struct BuiltInFileTests {
  @Test("every scenario, lesson, theme and template is compiled in, under its own name")
  func allAreListed() throws {
    let places = [
      ("Sources/Course/Scenarios", ".fastraft"), ("Sources/Course/Lessons", ".lesson"), ("themes", ".toml"),
      ("Sources/Screen/Exports/WebPage", ".html"), ("Sources/Screen/Exports/WebPage", ".css"),
      ("Sources/Screen/Exports/WebPage", ".js"), ("Web/src/painter", ".js"),
    ]
    let paths = try places.flatMap { try SourceTree.files(below: $0, suffix: $1) }
    for path in paths + ["Specification/FastRaft.tla", "Specification/FastRaftTrace.tla"] {
      let name = String(try #require(path.split(separator: "/").last))
      try #require(BuiltInFile.names.contains(name), "add \(path) to built_in_files.c")
      #expect(BuiltInFile.text(name).utf8.elementsEqual(try SourceTree.text(path).utf8), "\(path)")
    }
    #expect(BuiltInFile.names.count == paths.count + 2)
  }
}
