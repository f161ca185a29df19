import Dispatch
import Foundation
import Raft
import Testing

@testable import RaftRecording

@Suite("Rotating recording files") struct RecordingRingTests {
  private let files = FileManager.default

  private func isOpen(_ name: String) throws -> Bool {
    let descriptors = try files.contentsOfDirectory(atPath: "/proc/self/fd")
    let paths = descriptors.compactMap { try? files.destinationOfSymbolicLink(atPath: "/proc/self/fd/\($0)") }
    return paths.contains { $0.contains(name) }
  }

  @Test(
    "The node's thread does not free the blocks of an old file",
    .enabled(if: FileManager.default.fileExists(atPath: "/proc/self/fd"), "there is no /proc"))
  func discarding() throws {
    let directory = files.temporaryDirectory.appending(path: UUID().uuidString)
    try files.createDirectory(at: directory, withIntermediateDirectories: true)
    defer { try? files.removeItem(at: directory) }
    let oldest = "\(directory.lastPathComponent)/node-1.000001.frlog"
    var ring = try RecordingRing(directory: directory.path, node: 1, bytesMax: 4)
    defer { ring.close() }
    for _ in 1...2 { try ring.begin(with: [1, 2]) }

    // The background queue makes no progress during this block, as if the disk were slow.
    let isStillAllocated = try ring.discardQueue.sync {
      try ring.append([3])
      return try isOpen(oldest)
    }
    #expect(isStillAllocated)
    #expect(try files.contentsOfDirectory(atPath: directory.path) == ["node-1.000002.frlog"])
    ring.discardQueue.sync {}
    #expect(try !isOpen(oldest))
  }
}
