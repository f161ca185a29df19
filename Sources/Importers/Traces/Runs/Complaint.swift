import Raft

/// What a failed test says went wrong. The words are those of MIT's labs and their ports.
struct Complaint: Sendable {
  enum Kind: Sendable {
    case badIndex, timeout, outOfOrder, lostState, wrongValue, earlyCommit, wrongIndex, wrongLeader, notLinearizable
    case noLeader, unstableLeader, noAgreement, largeLog, manyMessages, crash, other
  }

  /// The first match counts. Only letters are compared.
  private static let wordings: [(kind: Kind, words: [String])] = [
    (.badIndex, ["outofrange", "outofbound"]),
    (.timeout, ["testtimedout", "longerthan", "failedtimeout"]),
    (.outOfOrder, ["outoforder"]),
    (.lostState, ["indexdecreased", "nilsnapshot", "snapshotdecode", "decodesnapshot", "snapshotdoesntmatch"]),
    (.wrongValue, ["applyerror", "committedvalues", "wrongvalue", "missingin", "didntfindavalue"]),
    (.earlyCommit, ["nomajority"]),
    (.wrongIndex, ["butexpected", "expectedindex", "committedbeforestart"]),
    (.wrongLeader, ["leaders", "claimstobeleader"]),
    (.notLinearizable, ["linearizable"]),
    (.noLeader, ["gotnone", "noleader"]),
    (.unstableLeader, ["disagreeonterm", "termchanged", "rejectedstart"]),
    (.noAgreement, ["agreement", "decidedforindex", "didnotcomplete", "timedout"]),
    (.largeLog, ["logsize", "raftsize", "statesize", "logtoolarge", "nottrimmed"]),
    (.manyMessages, ["toomanyrpc"]),
    (.crash, ["panic", "fatalerror"]),
  ]

  /// A longer number is a command rather than an index.
  private static let digitsMax: Int = 9

  let kind: Kind
  private let text: [UInt8]

  /// Returns nil unless the run's test failed.
  init?(_ events: RunEvents) {
    guard let line = events.result.failure else { return nil }
    text = Array(events.source.text(of: events.source.events[Int(line)].line))
    let isBareExit = events.source.testLines[line]?.kind == .exit
    let wording = Self.wordings.first { events.failure(mentions: $0.words) }
    kind = wording?.kind ?? (isBareExit ? .crash : .other)
  }

  /// Whether the test waited in vain for something to happen.
  var isAboutStall: Bool { isAboutElections || kind == .noAgreement || kind == .timeout }

  var isAboutElections: Bool { kind == .noLeader || kind == .unstableLeader }

  /// Whether the test was stopped at an arbitrary moment, before it could judge the cluster.
  var isInterruption: Bool { kind == .timeout || kind == .badIndex || kind == .crash }

  /// The index of the entry that was applied wrongly.
  var index: Int? {
    switch kind {
    case .outOfOrder: number(after: "got") ?? number(after: "out of order")
    case .wrongValue: number(after: "index")
    default: nil
    }
  }

  /// The number of the node that applied it.
  var server: Int? { number(after: "server") }

  /// The number that follows the first suitable occurrence of a word, as in `index 3` or `index=3`.
  private func number(after word: String) -> Int? {
    var rest = text[...]
    while let start = rest.firstPosition(of: Array(word.utf8)) {
      rest = rest[(start + word.utf8.count)...]
      let digits = rest.drop { " =:".utf8.contains($0) }.prefix { $0 >= UInt8(ascii: "0") && $0 <= UInt8(ascii: "9") }
      if !digits.isEmpty && digits.count <= Self.digitsMax { return Int(String(decoding: digits, as: UTF8.self)) }
    }
    return nil
  }
}
