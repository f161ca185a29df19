import Foundation
import Testing
import UserFiles

@Suite("Output files never overwrite data without permission")
struct OutputFileTests {
  private let directory: URL

  init() throws {
    directory = FileManager.default.temporaryDirectory.appendingPathComponent("fastraft-output-\(UUID().uuidString)")
    try FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
  }

  private func file(_ name: String) throws(OutputFileError) -> OutputFile {
    try OutputFile(named: name) { $0 == "HOME" ? directory.path : nil }
  }

  private func text(_ name: String) -> String? { try? String(contentsOf: directory.appendingPathComponent(name), encoding: .utf8) }

  private func cleanUp() { try? FileManager.default.removeItem(at: directory) }

  @Test("A tilde expands to the same home directory for checking and for writing")
  func home() throws {
    defer { cleanUp() }
    try file("~/keep.txt").create("mine")
    #expect(text("keep.txt") == "mine")
    #expect(throws: OutputFileError.exists) { try file("~/keep.txt").create("yours") }
    #expect(throws: OutputFileError.exists) { try file("\(directory.path)/keep.txt").create("yours") }
    #expect(text("keep.txt") == "mine")
    #expect(UserPath.expanded("~") { _ in "/home/x" } == "/home/x")
    #expect(UserPath.expanded("~root/x") { _ in nil }.hasSuffix("/x"))
    #expect(UserPath.expanded("~nobody-of-that-name/x") { _ in nil } == "./~nobody-of-that-name/x")
    #expect(UserPath.expanded("a~b") { _ in "/home/x" } == "a~b")
  }

  @Test("Replacing a file is atomic and preserves symbolic links and permissions")
  func replacing() throws {
    defer { cleanUp() }
    try file("~/real.txt").create("old")
    chmod(directory.appendingPathComponent("real.txt").path, 0o640)
    try FileManager.default.createSymbolicLink(
      atPath: directory.path + "/link.txt", withDestinationPath: "real.txt")
    #expect(throws: OutputFileError.exists) { try file("~/link.txt").create("new") }
    try file("~/link.txt").replace(with: "new")
    #expect(text("real.txt") == "new")
    #expect(try FileManager.default.destinationOfSymbolicLink(atPath: directory.path + "/link.txt") == "real.txt")
    #expect(try FileManager.default.attributesOfItem(atPath: directory.path + "/real.txt")[.posixPermissions] as? Int == 0o640)
    #expect(try FileManager.default.contentsOfDirectory(atPath: directory.path).sorted() == ["link.txt", "real.txt"])
  }

  @Test("Invalid names and dangling links are rejected")
  func invalidNames() throws {
    defer { cleanUp() }
    #expect(throws: OutputFileError.nameIsEmpty) { try file("") }
    #expect(throws: OutputFileError.nameIsEmpty) { try file("  ") }
    #expect(throws: OutputFileError.nameHasControlCharacter) { try file("a\nb") }
    #expect(throws: OutputFileError.isDirectory) { try file("~").create("x") }
    #expect(throws: OutputFileError.isDirectory) { try file("~/new/").create("x") }
    #expect(throws: OutputFileError.refused) { try file("~/none/x").create("x") }
    try FileManager.default.createSymbolicLink(atPath: directory.path + "/dangling", withDestinationPath: "elsewhere")
    #expect(throws: OutputFileError.danglingSymlink) { try file("~/dangling").create("x") }
    #expect(throws: OutputFileError.danglingSymlink) { try file("~/dangling").replace(with: "x") }
    #expect(text("elsewhere") == nil)
    try file("/dev/null").create("x")
  }

  private func stateHome(_ name: String) -> String? { name == "XDG_STATE_HOME" ? directory.path : nil }

  private func session(holding text: String) -> SessionFiles {
    var files = SessionFiles(environment: stateHome)
    files.add(text, toBranch: 0, isWhole: true)
    files.flush()
    return files
  }

  @Test("An unsaved session survives a crash, is recovered once, and is removed when saved")
  func sessions() throws {
    defer { cleanUp() }
    var running = session(holding: "one\n")
    running.add("two\n", toBranch: 0, isWhole: false)
    running.flush()
    let path = try #require(running.path)
    #expect(try String(contentsOfFile: path, encoding: .utf8) == "one\ntwo\n")
    #expect(SessionFiles.adoptLeftoverSessions(environment: stateHome) == [], "the files of a running process must not be recovered")
    running.keep(branches: [])
    #expect(!FileManager.default.fileExists(atPath: path))
    // Simulate a file left by a dead process, which holds no lock on it.
    try "left\n".write(toFile: directory.path + "/fastraft/session-1.fastraft", atomically: false, encoding: .utf8)
    let left = try #require(SessionFiles.adoptLeftoverSessions(environment: stateHome).first)
    #expect(try String(contentsOfFile: left, encoding: .utf8) == "left\n")
    #expect(SessionFiles.adoptLeftoverSessions(environment: stateHome) == [])
  }

  @Test func aSessionWhoseFolderWasDeletedIsWrittenAgain() throws {
    defer { cleanUp() }
    var running = session(holding: "one\n")
    let folder = directory.path + "/fastraft"
    try FileManager.default.removeItem(atPath: folder)
    try "".write(toFile: folder, atomically: false, encoding: .utf8)
    running.flush()
    #expect(running.path == nil && running.problem == "cannot write to \(folder) (not a directory)")
    try FileManager.default.removeItem(atPath: folder)
    running.add("two\n", toBranch: 0, isWhole: false)
    running.flush()
    #expect(try String(contentsOfFile: #require(running.path), encoding: .utf8) == "one\ntwo\n")
  }

  @Test func sessionsWithTheSameProcessIDKeepTheirOwnFiles() throws {
    defer { cleanUp() }
    let first = session(holding: "one\n")
    _ = session(holding: "two\n")
    #expect(try String(contentsOfFile: #require(first.path), encoding: .utf8) == "one\n")
  }

  @Test func onlyAnEndedSessionIsOfferedOnNFS() throws {
    defer { cleanUp() }
    func lockAsOnNFS(_ descriptor: Int32, _ operation: Int32) -> Int32 {
      guard fcntl(descriptor, F_GETFL) & O_ACCMODE == O_RDONLY else { return flock(descriptor, operation) }
      errno = EBADF
      return -1
    }
    var files = session(holding: "ended\n")
    files.startAfresh()
    _ = session(holding: "running\n")
    let left = SessionFiles.adoptLeftoverSessions(environment: stateHome, lock: lockAsOnNFS)
    #expect(try left.map { try String(contentsOfFile: $0, encoding: .utf8) } == ["ended\n"])
  }
}
