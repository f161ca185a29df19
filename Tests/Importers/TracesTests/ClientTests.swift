import TestSupport
import Testing

@testable import HistoryChecker
@testable import Traces

@Suite("Client histories")
struct ClientTests {
  /// A brute-force linearizability check that tries every order of the operations.
  private func isLinearizable(_ rest: [KeyOperation], value: [UInt8] = []) -> Bool {
    if rest.allSatisfy({ $0.end == nil }) { return true }
    return rest.contains { first in
      let own: [UInt8] = Array(first.value)
      guard !rest.contains(where: { ($0.end ?? Int.max) < first.start }), first.kind != .get || own == value else { return false }
      return isLinearizable(
        rest.filter { $0.number != first.number }, value: first.kind == .append ? value + own : own)
    }
  }

  @Test("The linearizability check agrees with brute force, and reports a minimal set of offending reads")
  func random() {
    var violations = 0
    for seed in Seeds.range(usual: 600, sample: 100) {
      var random = SplitMix(seed)
      var times = Array(0..<12).shuffled(using: &random)[...]
      let operations = (0..<6).map { number -> KeyOperation in
        let pair = [times.removeFirst(), times.removeFirst()].sorted()
        let hasAppends = seed.isMultiple(of: 2)
        let kinds: [KeyOperation.Kind] = [.get, .get, .put, hasAppends ? .append : .put]
        let kind = kinds[random.below(4)]
        let length: Int = kind == .get && hasAppends ? random.below(3) : 1
        let value: [UInt8] = (0..<length).map { _ in UInt8(97 + random.below(2)) }
        return KeyOperation(
          number: number, kind: kind, value: value[...], start: pair[0], end: kind != .get && random.below(5) == 0 ? nil : pair[1])
      }.sorted { $0.start < $1.start }
      var budget = 100_000
      let expected = isLinearizable(operations)
      #expect(KeySearch.sweep(operations, budget: &budget).verdict == (expected ? .linearizable : .violated), "seed \(seed)")
      #expect(KeySearch.verdict(of: operations, budget: &budget) == (expected ? .linearizable : .violated), "seed \(seed)")
      guard !expected else { continue }
      violations += 1
      let culprits = CulpritSearch.culprits(in: operations)
      #expect(!isLinearizable(culprits), "seed \(seed)")
      for get in culprits where get.kind == .get { #expect(isLinearizable(culprits.filter { $0.number != get.number }), "seed \(seed)") }
    }
    let percent: Int = violations * 100 / Int(Seeds.count(usual: 600, sample: 100))
    #expect((10...90).contains(percent))
  }

  @Test("More than 64 operations may be pending at once", arguments: [true, false])
  func crowded(isStale: Bool) {
    func operation(_ kind: KeyOperation.Kind, _ value: String, _ start: Int, _ end: Int) -> KeyOperation {
      KeyOperation(number: start, kind: kind, value: Array(value.utf8)[...], start: start, end: end)
    }
    let slow = (2..<72).map { operation(.get, $0 % 2 == 0 ? "a" : "b", $0, 100 + $0) }
    let operations = [operation(.put, "a", 0, 1)] + slow + [operation(.put, "b", 80, 81), operation(.get, isStale ? "a" : "b", 82, 83)]
    var budget = 100_000
    #expect(KeySearch.sweep(operations, budget: &budget).verdict == (isStale ? .violated : .linearizable))
  }

  private func history(_ operations: [(op: String, value: String)]) -> String {
    operations.enumerated().map { id, step -> String in
      let (argument, result) = step.op == "get" ? ("", step.value) : (step.value, "")
      return "0 call id:\(id) client:1 op:\"\(step.op)\" key:\"k\" value:\"\(argument)\"\n0 return id:\(id) value:\"\(result)\""
    }.joined(separator: "\n")
  }

  @Test("A stale read is highlighted with the write that it saw and the one that it missed")
  func stale() throws {
    let text = history([("get", ""), ("Put", "a"), ("get", "a"), ("put", "b"), ("get", "a"), ("put", "c")])
    let view = try #require(try read("0 crash\n" + text).runs().first).clientHistory
    #expect(
      view.operations.filter(\.isCulprit).map(\.text) == ["Put k=a", "put k=b", "get k→a"] && view.marks.map(\.text) == ["0 crashes"])
  }

  @Test("An append that is applied twice is found, but nothing is concluded from an incomplete history")
  func appends() throws {
    let twice = history([("append", "a"), ("append", "b"), ("get", "abb")])
    #expect(try findings(twice) == ["6 linearizable"])
    #expect(try findings(history([("append", "a"), ("append", "b"), ("get", "ab")])) == [])
    #expect(try findings(history([("put", "a"), ("delete", ""), ("get", "")])) == [])
    #expect(try findings(#"@raft {"event":"call","id":9,"op":"app"# + "\n" + twice) == [])
  }
}
