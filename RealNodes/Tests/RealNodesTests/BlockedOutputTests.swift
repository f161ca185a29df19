import Foundation
import Testing

@testable import RaftServer

@Suite("Output that nobody reads", .serialized, .hangLimit) struct BlockedOutputTests {
  /// A pipe that is filled with newlines, so that the next write blocks.
  private func fullPipe() throws -> (reading: Int32, writing: Int32) {
    var ends: [Int32] = [0, 0]
    try #require(pipe(&ends) == 0)
    _ = fcntl(ends[1], F_SETFL, O_NONBLOCK)
    while write(ends[1], "\n", 1) == 1 {}
    _ = fcntl(ends[1], F_SETFL, 0)
    return (ends[0], ends[1])
  }

  @Test("Nodes whose log pipe is full serve requests, change their leader and stop on SIGTERM") func nodes() async throws {
    let pipe = try fullPipe()
    defer { for end in [pipe.reading, pipe.writing] { close(end) } }
    try await ServerProcesses.with { servers in
      for node in 1...3 { try await servers.start(node, output: pipe.writing) }
      let leader = try await servers.leader()
      #expect(try await servers.stop(leader) == 0)
      try await servers.retryUntilOK(leader % 3 + 1, "keys/key", put: "value")
      #expect(try await servers.retryUntilOK(leader % 3 + 1, "metrics").contains("# TYPE raft_log_lines_dropped_total counter"))

      await servers.use(["--classic"])
      try await servers.start(leader, output: pipe.writing)
      #expect(try await servers.exitStatus(of: leader) == 64, "the error message does not block the exit")
    }
  }

  @Test("Every line is either written in order or counted, and the count is reported") func counting() async throws {
    let pipe = try fullPipe()
    defer { for end in [pipe.reading, pipe.writing] { close(end) } }
    let output = BackgroundOutput(descriptor: pipe.writing)
    let lines = (0..<300).map { "\($0) \(String(repeating: "x", count: 10_000))" }
    for line in lines { output.write("\(line)\n") }
    let droppedCount = output.droppedLineCount
    try #require((1..<lines.count).contains(droppedCount))

    let notice = "lines dropped because this output did not accept them: \(droppedCount)"
    let received = await onThread {
      var bytes: [UInt8] = []
      var piece = [UInt8](repeating: 0, count: 1 << 16)
      while !bytes.suffix(notice.utf8.count + 1).elementsEqual("\(notice)\n".utf8) {
        let count = read(pipe.reading, &piece, piece.count)
        bytes += piece.prefix(max(0, count))
      }
      return bytes.split(separator: UInt8(ascii: "\n")).map { String(decoding: $0, as: UTF8.self) }
    }
    #expect(received == lines.dropLast(droppedCount) + [notice])
  }
}
