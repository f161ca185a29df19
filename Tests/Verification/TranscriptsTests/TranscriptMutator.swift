import Foundation
import Simulation
import Transcripts

/// Generates fuzz scripts by mutating the words, numbers and lines of existing transcripts. The result is deterministic for a given seed.
struct TranscriptMutator {
  /// Boundary values that could overflow, and strings that are not numbers.
  static let extremes = [
    "0", "1", "2", "-1", "-0", "+3", "7", "1000", "65536", "2147483647", "2147483648", "4294967296", "2305843009213693952",
    "4611686014132420607", "4611686018427387904", "9223372036854775807", "9223372036854775808", "-9223372036854775808",
    "18446744073709551614", "18446744073709551615", "18446744073709551616", "340282366920938463463374607431768211456", "",
    "x", "0x10", "1e3", "1_000", "_", "(", ")", "\u{a0}1", "\u{301}", "é", "🙂",
  ]

  private static let options = [
    "voters", "learners", "index", "inflight", "content", "async-storage-writes", "prevote", "checkquorum", "read-only",
    "max-committed-size-per-ready", "max-size-per-msg", "max-uncommitted-size", "disable-conf-change-validation", "step-down-on-removal",
    "fast", "fast-window", "v1", "transition", "timeout", "from", "to", "type", "drop", "count", "log-level", "autoleave", "cfg", "cfgj",
    "idx", "votes",
  ]

  private static let values = [
    "true", "false", "(1,2,3)", "(1,2)", "1", "auto", "implicit", "explicit", "safe", "lease-based", "none", "MsgApp", "MsgSnap",
    "MsgAppResp", "MsgVoteResp", "zero", "(y,n,_)", "(5,_,7)",
  ]

  /// The directives of each source transcript, without their expected output.
  private let sources: [[String]]
  private var state: UInt64 = 0

  init(_ files: [TranscriptFile]) {
    sources = files.map { file in file.directives.map { $0.input.isEmpty ? $0.text : "\($0.text)\n\($0.input)" } }.filter { !$0.isEmpty }
  }

  mutating func script(seed: UInt64) -> String {
    state = seed
    let source = pick(sources)
    // Keep the first directives, which create the nodes, plus a random slice of the transcript.
    let start = below(source.count)
    var directives = Array(source.prefix(3 + below(4)) + source[start...].prefix(4 + below(14)))
    for _ in 0...below(8) { mutate(&directives) }
    return directives.map { $0 + "\n----\n" }.joined(separator: "\n")
  }

  private mutating func mutate(_ directives: inout [String]) {
    let position = below(directives.count)
    switch below(10) {
    case 0: directives.insert(pick(pick(sources)), at: position)
    case 1 where directives.count > 1: directives.remove(at: position)
    case 2: directives.swapAt(position, below(directives.count))
    case 3: directives.insert(directives[position], at: below(directives.count))
    case 4: directives[position] += " \(pick(Self.options))=\(below(2) == 0 ? pick(Self.values) : pick(Self.extremes))"
    case 5: directives[position] += " " + pick(Self.extremes)
    case 6: replaceByte(&directives[position])
    default: replaceNumber(&directives[position])
    }
  }

  private mutating func replaceNumber(_ text: inout String) {
    let numbers = text.split { !$0.isNumber }
    if numbers.isEmpty { return }
    let number = pick(numbers)
    text.replaceSubrange(number.startIndex..<number.endIndex, with: pick(Self.extremes))
  }

  private mutating func replaceByte(_ text: inout String) {
    var bytes = Array(text.utf8)
    if bytes.isEmpty { return }
    let position = below(bytes.count)
    switch below(3) {
    case 0: bytes.remove(at: position)
    case 1: bytes[position] = UInt8(below(0x80))
    default: bytes.insert(contentsOf: pick([" ", "\t", "=", "(", ")", ",", "\\", "\n", "----\n", "#"]).utf8, at: position)
    }
    text = String(decoding: bytes, as: UTF8.self)
  }

  private mutating func below(_ bound: Int) -> Int {
    state &+= 1 << 32
    var digest = RunningChecksum()
    digest.combine(state)
    return Int(digest.value % UInt64(bound))
  }

  private mutating func pick<Element>(_ elements: [Element]) -> Element { elements[below(elements.count)] }
}
