import Foundation
import Testing
import UserFiles

@Suite("The copies of places") final class PlaceFilesTests {
  private let home = FileManager.default.temporaryDirectory.appendingPathComponent("fastraft-places-\(UUID().uuidString)").path
  private var directory: String { home + "/fastraft" }
  private var folder: PlaceFolder { PlaceFolder(environment: environment) }

  deinit { try? FileManager.default.removeItem(atPath: home) }

  private func environment(_ name: String) -> String? { name == "XDG_STATE_HOME" ? home : nil }

  private func texts() throws -> [String] { try folder.entries().map { try String(contentsOfFile: $0.path, encoding: .utf8) }.sorted() }

  private func program(keeping text: String) -> PlaceFiles {
    var files = PlaceFiles(environment: environment)
    files.set(text, ofPlace: 0)
    files.flush()
    return files
  }

  private func program(reopening path: String) throws -> PlaceFiles {
    var files = PlaceFiles(environment: environment)
    try files.reopen(path) { _ in 0 }
    files.flush()
    return files
  }

  private func add(_ name: String, daysOld: Double, bytes: Int = 10) throws {
    try FileManager.default.createDirectory(atPath: directory, withIntermediateDirectories: true)
    try String(repeating: "x", count: bytes).write(toFile: "\(directory)/\(name)", atomically: false, encoding: .utf8)
    try FileManager.default.setAttributes([.modificationDate: Date() - daysOld * 86_400], ofItemAtPath: "\(directory)/\(name)")
  }

  @Test func aReopenedCopyIsContinuedAndGoesOnlyWhenItIsSaved() throws {
    var second = try program(reopening: try #require(program(keeping: "one").newestPath))
    #expect(try texts() == ["one"])
    second.set("two", ofPlace: 0)
    second.flush()
    #expect(try texts() == ["two"])
    second.set(nil, ofPlace: 0)
    #expect(try FileManager.default.contentsOfDirectory(atPath: directory) == [])
  }

  @Test(arguments: ["mine", nil]) func twoProgramsThatContinueOneCopyLoseNothing(latest: String?) throws {
    var first = program(keeping: "one")
    var second = try program(reopening: try #require(first.newestPath))
    second.set("theirs", ofPlace: 0)
    second.flush()
    first.set(latest, ofPlace: 0)
    first.flush()
    #expect(try texts() == [latest, "theirs"].compactMap { $0 })
  }

  @Test func aFolderThatWasDeletedIsWrittenAgain() throws {
    var running = program(keeping: "one")
    try FileManager.default.removeItem(atPath: directory)
    try "".write(toFile: directory, atomically: false, encoding: .utf8)
    running.flush()
    #expect(running.newestPath == nil && running.problem == "cannot write to \(directory) (not a directory)")
    try FileManager.default.removeItem(atPath: directory)
    running.flush()
    #expect(try texts() == ["one"] && running.problem == nil)
  }

  @Test(.enabled(if: FileManager.default.fileExists(atPath: "/proc/self/fd"))) func noFileStaysOpen() throws {
    var files = PlaceFiles(environment: environment)
    for id in 0..<5 { files.set("\(id)", ofPlace: id) }
    files.flush()
    let open = try FileManager.default.contentsOfDirectory(atPath: "/proc/self/fd").compactMap {
      try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/fd/\($0)")
    }
    #expect(try texts().count == 5 && !open.contains { $0.hasPrefix(home) })
  }

  @Test func theOldestGoFirstAndOnlyRecentOnesAreMentioned() throws {
    for (name, days) in [("a.place", 1.0), ("b.place", 2), ("c.place", 29), ("d.place", 31), ("unsaved-1-2.fastraft", 400)] {
      try add(name, daysOld: days)
    }
    try add("a.place.AbCdEf", daysOld: 2)
    #expect(folder.prune(countMax: 3) == nil)
    #expect(folder.prune(countMax: 2)?.hasPrefix("Removed 1 place of the last 30 days") == true)
    #expect(folder.prune(bytesMax: 5) != nil)
    #expect(try FileManager.default.contentsOfDirectory(atPath: directory).sorted() == ["a.place", "unsaved-1-2.fastraft"])
    #expect(folder.entries().map(\.age) == ["1 day ago", "400 days ago"])
  }
}
