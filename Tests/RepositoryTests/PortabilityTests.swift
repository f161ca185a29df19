import TestSupport
import Testing

/// Nobody here has every system at hand. So each place that is compiled for one of them only is known, and has its twin for the others.
@Suite("What differs from system to system")
struct PortabilityTests {
  /// The files with such places, and what is theirs.
  private static let places = [
    "Benchmarks/Sources/CAllocationCounter/allocation_counter.c": "glibc lets itself be overridden; elsewhere nothing is counted",
    "Benchmarks/Sources/CPseudoTerminal/pseudo_terminal.c": "the header of openpty",
    "Sources/Platform/Platform.swift": "the small part of Foundation, where there is one, and the C library",
    "Sources/RaftRecording/Files/FileCalls.swift": "the C library",
    "Sources/RaftServer/Network/SocketLimits.swift": "the C library, and the TCP timeout option",
    "Sources/RaftStorage/DirectoryLock.swift": "the C library",
    "Sources/RaftStorage/DiskCalls.swift": "the C library, and how bytes reach the platter",
    "Sources/RaftStorage/LogDirectory.swift": "the C library",
    "Sources/RaftStorage/LogFile.swift": "the C library",
    "Sources/RaftStorage/SystemError.swift": "the C library",
    "Sources/UserFiles/Writing/SessionFiles.swift": "the name of a file's time",
    "Sources/fastraft/Attach/StreamSocket.swift": "how sockets are named, and how a lost connection raises no signal",
    "Sources/fastraft/System/Subprogram.swift": "how a process is started",
    "Tests/FastraftTests/Command.swift": "how a process is started",
    "Tests/PresentationTests/Export/PictureExportTests.swift": "where the XML parser is",
    "Tools/ScreenMonkey/main.swift": "how a timer is named",
  ]
  private static let conditions = ["os(", "canImport(", "__APPLE__", "__linux__", "__GLIBC__"]

  private static func sources() throws -> [String] {
    try ["Benchmarks/Sources/CAllocationCounter", "Benchmarks/Sources/CPseudoTerminal", "Sources", "Tests", "Tools"].flatMap { folder in
      try [".swift", ".c", ".h"].flatMap { try SourceTree.files(below: folder, suffix: $0) }
    }
  }

  private static func isCondition(_ line: Substring) -> Bool {
    let line = line.drop { $0 == " " }
    return line.hasPrefix("#if") && conditions.contains { line.contains($0) }
  }

  @Test("each file that is compiled differently is known")
  func known() throws {
    let found = try Self.sources().filter { try SourceTree.text($0).split(separator: "\n").contains(where: Self.isCondition) }
    #expect(found.sorted() == Self.places.keys.sorted())
  }

  @Test("each such place has a twin for the other systems", arguments: places.keys.sorted())
  func twins(file: String) throws {
    var open: [(condition: Substring, hasTwin: Bool)] = []
    for line in try SourceTree.text(file).split(separator: "\n").map({ $0.drop { $0 == " " } }) {
      if line.hasPrefix("#if") { open.append((line, !Self.isCondition(line))) }
      if line.hasPrefix("#el"), !open.isEmpty { open[open.count - 1].hasTwin = true }
      // A module that a system has only inside of another one needs no twin.
      if line.hasPrefix("#endif"), let last = open.popLast() {
        #expect(last.hasTwin || last.condition.contains("FoundationXML"), "\(last.condition)")
      }
    }
  }

  /// Names that only Linux has.
  private static let onlyOnLinux = [
    "accept4", "epoll_create", "eventfd", "fallocate", "getrandom", "gettid", "inotify_init", "memfd_create", "mkostemp", "pipe2", "ppoll",
    "prctl",
    "secure_getenv", "signalfd", "sigtimedwait", "timerfd_create", "tiparm",
  ]

  @Test("what only Linux has is called nowhere else")
  func calls() throws {
    for file in try Self.sources() where file.hasPrefix("Sources") && Self.places[file] == nil {
      let text = try SourceTree.text(file)
      for name in Self.onlyOnLinux { #expect(!text.contains(name + "("), "\(file) calls \(name)") }
    }
  }

  @Test("the program takes Foundation through Platform, which knows its small part")
  func foundation() throws {
    let files = try ["Sources/fastraft", "Sources/UserFiles"].flatMap { try SourceTree.files(below: $0, suffix: ".swift") }
    for file in files { #expect(!(try SourceTree.text(file)).contains("import Foundation"), "\(file)") }
  }
}
