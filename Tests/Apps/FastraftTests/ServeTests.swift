import Foundation
import TestSupport
import Testing

@Suite("fastraft serve hands over to fastraft-node") struct ServeTests {
  /// Copies a program using a child process. If this process wrote the copy, another test's child could inherit the open file descriptor,
  /// and running the copy would fail with ETXTBSY.
  private func install(_ file: String, as program: String) throws {
    try FileManager.default.createDirectory(at: URL(filePath: program).deletingLastPathComponent(), withIntermediateDirectories: true)
    let result = try Invocation(program: "/usr/bin/env", arguments: ["install", "-m", "755", file, program]).run()
    try #require(result.status == 0, "\(result.errors)")
  }

  /// Runs fastraft in an empty directory. If `script` is given, it is installed in place of fastraft-node.
  private func serve(_ arguments: [String], script: String? = nil) throws -> Invocation.Result {
    let files = try TemporaryFiles()
    let program = files.directory.appending(path: "fastraft")
    try install(TerminalHarness.builtProgram("fastraft"), as: program.path)
    if let script {
      try files.write(script, to: "script")
      try install(files.directory.appending(path: "script").path, as: files.directory.appending(path: "fastraft-node").path)
    }
    var command = Invocation(program: program.path, arguments: ["serve"] + arguments)
    command.environment["PATH"] = "/nowhere"
    return try command.run()
  }

  @Test("If fastraft-node is missing, a one-line error says how to install it") func missing() throws {
    let result = try serve(["--nodes", "3"])
    #expect(result.status == 2 && result.output.isEmpty)
    #expect(result.errors == "fastraft: serve needs fastraft-node, which was not found; run Packaging/install in the source directory\n")
  }

  @Test(
    "In a checkout, fastraft-node is found with either build system",
    arguments: [
      (".build/arm64-apple-macosx/debug", "debug"), (".build/out/Products/Debug-linux", "out/Products/Debug-linux"),
      (".build-other/out/Products/Debug", "release"),
    ])
  func checkout(directory: String, nodeDirectory: String) throws {
    let files = try TemporaryFiles()
    let program = files.file("\(directory)/fastraft").path
    try install(Fastraft.path, as: program)
    try files.write("#!/bin/sh\necho found\n", to: "script")
    try install(files.file("script").path, as: files.file("RealNodes/.build/\(nodeDirectory)/fastraft-node").path)
    #expect(try Invocation(program: program, arguments: ["serve", "--nodes", "3"]).run().output == "found\n")
  }

  @Test("fastraft-node receives all options, and its output and exit status are passed through") func handOver() throws {
    let result = try serve(["--nodes", "3", "--classic", "--data", "a b"], script: "#!/bin/sh\nprintf '%s|' \"$@\"\nexit 7\n")
    #expect(result.output == "--nodes|3|--classic|--data|a b|" && result.errors.isEmpty && result.status == 7)
  }
}
