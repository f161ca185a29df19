import ArgumentParser
import Raft
import RaftCoding

/// `fastraft-bench coding`: measures message encoding and decoding.
struct CodingBenchmark: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "coding",
    abstract: "Measure the size of encoded messages, and the speed of encoding and decoding.",
    discussion: """
      Times are CPU times on one core. The baseline is a copy of the same bytes into new memory, so compare the ratios to it across \
      machines. The limit: an append with 1,024-byte entries takes at most 1 ns per byte to encode or decode.
      """)

  @Option(name: .long, help: "The number of times that each message is encoded and decoded.")
  var rounds = 20_000

  private static let gigabytesMin = 1.0

  func run() throws {
    print("message".padding(32) + "   bytes    copy ns   write ns    read ns   x copy   x copy   write GB/s   read GB/s")
    var holds = true
    for (name, message, isLimited) in Self.messages {
      let bytes = message.encoded()
      let copy = nanoseconds { bytes.withUnsafeBytes { Array($0) }.count }
      let write = nanoseconds { message.encoded().count }
      let read = try nanoseconds { try Message(decoding: bytes).entries.count + 1 }
      let (written, found) = (Double(bytes.count) / write, Double(bytes.count) / read)
      print(
        name.padding(32) + format(Double(bytes.count), 8, digits: 0) + format(copy, 11) + format(write, 11) + format(read, 11)
          + format(write / copy, 9) + format(read / copy, 9) + format(written, 13, digits: 2) + format(found, 12, digits: 2))
      if isLimited { holds = holds && min(written, found) >= Self.gigabytesMin }
    }
    print("\(holds ? "holds" : "FAILS") 1,024-byte entries encode and decode at \(format(Self.gigabytesMin, 0)) GB/s or more")
    if !holds { throw ExitCode(1) }
  }

  private static var messages: [(name: String, message: Message, isLimited: Bool)] {
    func append(_ count: Int, bytes: Int, fast: Bool) -> Message {
      let entries = (0..<count).map { position in
        Entry(
          term: 7, index: 1_000_000 + LogIndex(position), insertedBy: fast ? .leader : .unknown,
          content: fast ? ContentID(node: 3, incarnation: 2, sequence: 1000) : .none, data: Array(repeating: 7, count: bytes))
      }
      return Message(
        kind: .append, to: 2, from: 1, term: 7, logTerm: 7, index: 999_999, entries: entries, commit: 999_990, fastPath: fast)
    }
    return [
      ("heartbeat", Message(kind: .heartbeat, to: 2, from: 1, term: 7, commit: 999_990), false),
      ("append, one entry of 16 B", append(1, bytes: 16, fast: false), false),
      ("append, one entry of 16 B, fast", append(1, bytes: 16, fast: true), false),
      ("append, one entry of 1,024 B", append(1, bytes: 1024, fast: false), true),
      ("append, 64 entries of 1,024 B", append(64, bytes: 1024, fast: false), true),
      ("the same on the fast track", append(64, bytes: 1024, fast: true), true),
    ]
  }

  /// Returns the average CPU time of one call to `work`.
  private func nanoseconds(_ work: () throws -> Int) rethrows -> Double {
    var sum = 0
    let meter = Meter()
    for _ in 0..<rounds { sum &+= try work() }
    let nanoseconds = Double(meter.nanoseconds)
    precondition(sum > 0, "the sum is checked so that the optimizer keeps the measured work")
    return max(nanoseconds, 1) / Double(rounds)
  }
}
