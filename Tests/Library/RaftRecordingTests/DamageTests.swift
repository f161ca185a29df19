import Foundation
import Raft
import RaftCoding
import RaftRecording
import Simulation
import Synchronization
import Testing

@Suite("Damaged recordings") struct DamageTests {
  /// Returns the recording of the first node of a small cluster.
  private func recording() throws -> [UInt8] {
    let run = try RecordedRun(seed: 2, eventCount: 100)
    return try FileBytes.read(run.files[0])
  }

  @Test("A truncated recording keeps its complete records and is reported as torn")
  func truncation() throws {
    let bytes = try recording()
    let whole = try Replayed([Recording(bytes, name: "whole")])
    #expect(whole.ending == .whole)
    var counts: [UInt64] = []
    for length in stride(from: bytes.count - 1, to: bytes.count / 2, by: -97) {
      guard let cut = try? Recording(Array(bytes[..<length]), name: "cut") else { break }
      let replayed = try Replayed([cut])
      #expect(replayed.difference == nil)
      counts.append(replayed.replay.inputCount)
    }
    #expect(counts.count > 5)
    #expect(counts == counts.sorted(by: >))
    #expect(throws: RecordingError.damaged("its header is truncated")) { try Recording(Array(bytes[..<20]), name: "cut") }
  }

  @Test("A flipped bit is detected at any position")
  func bits() throws {
    let bytes = try recording()
    for position in stride(from: 0, to: bytes.count - 1, by: 61) {
      var damaged = bytes
      damaged[position] ^= 1 << UInt8(position % 8)
      let isFound: Bool
      do {
        let replayed = try Replayed([Recording(damaged, name: "damaged")])
        isFound = replayed.ending != .whole
      } catch is RecordingError { isFound = true }
      #expect(isFound, "byte \(position)")
    }
  }

  @Test("Swapped records and nondeterministic nodes are detected")
  func otherInputs() throws {
    let run = try RecordedRun(seed: 2, eventCount: 100)
    let file = try run.files[0]
    var recording = try Recording(path: file)
    var items: [RecordedItem] = []
    while let item = try recording.next() { items.append(item) }
    // Inject an extra tick just before each mark, where no heartbeat can reset the timer again.
    var replay = NodeReplay(recording.header)
    var difference: String?
    for item in items where difference == nil {
      if case .mark = item { _ = try replay.take(.tick) }
      switch item {
      case .input(let input): _ = try replay.take(input)
      case .mark(let mark): difference = replay.difference(from: mark)
      }
    }
    #expect(difference?.contains("the election timer is") == true, "\(difference ?? "no difference")")
  }

  @Test("An out-of-range time is rejected", arguments: [UInt64.max, UInt64.max / 2 + 1]) func times(
    time: UInt64
  ) throws {
    let late = try RecordedRun(seed: 2, eventCount: 10) { $0.clock = { time } }
    #expect(throws: RecordingError.damaged("the time in its header is out of range")) { try Recording(path: late.files[0]) }
    let times = Mutex(UInt64(0))
    let jump = try RecordedRun(seed: 2, eventCount: 10) {
      $0.clock = {
        times.withLock { count in
          count += 1
          return count < 40 ? count : time
        }
      }
    }
    for file in try jump.files {
      #expect(throws: RecordingError.self) {
        var recording = try Recording(path: file)
        while try recording.next() != nil {}
      }
    }
  }

  @Test("A foreign file or an unsupported version gets a one-line error")
  func foreign() throws {
    #expect(throws: RecordingError.foreign) { try Recording(Array("Some text".utf8), name: "text") }
    #expect(throws: RecordingError.foreign) { try Recording([], name: "empty") }
    #expect(throws: RecordingError.otherFormat(7)) { try Recording(Self.file(record: [7, 1, 2, 3]), name: "future") }
    #expect(throws: RecordingError.otherBehaviour(9)) { try Recording(Self.file(record: [1, 9, 0, 0, 0, 0]), name: "other") }
    // An earlier behaviour version is accepted. This header is rejected only because it contains no node state.
    let earlier = #expect(throws: RecordingError.self) { try Recording(Self.file(record: [1, 0, 0, 0, 0, 0]), name: "earlier") }
    #expect(earlier?.description.hasPrefix("is damaged") == true)
  }

  /// Builds a recording with a single, correctly framed record.
  private static func file(record: [UInt8]) -> [UInt8] {
    let sum = record.withUnsafeBytes { CheckSum.sum(of: $0) }
    return RecordingFormat.magic
      + [UInt32(record.count), sum].flatMap { number in (0..<4).map { UInt8(truncatingIfNeeded: number >> (8 * $0)) } }
      + record
  }

  @Test("A corrupt header with a valid checksum never traps")
  func corruptHeaders() throws {
    let bytes = try recording()
    let length = (0..<4).reduce(0) { $0 | Int(bytes[8 + $1]) << (8 * $1) }
    let header = Array(bytes[16..<16 + length])
    var refusedCount = 0
    for position in 0..<header.count {
      var other = header
      other[position] = UInt8(truncatingIfNeeded: position &* 37 &+ 11)
      do { _ = try Recording(Self.file(record: other), name: "made up") } catch { refusedCount += 1 }
    }
    #expect(refusedCount > header.count / 4)
  }
}
