import Explanations
import Presentation
import Raft
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

@Suite("The board's entries and tallies can be read back") struct TallyReadBackTests {
  private static let sizes = [Size(width: 80, height: 24), Size(width: 120, height: 36)]

  @Test func randomKeys() throws {
    var seen: Set<String> = []
    for seed in Seeds.chosen(usual: 200, sample: [3]) {
      let driver = ScreenDriver.opening(seed: seed, isFast: seed % 5 != 0)
      var keys = EverydayKeys(seed: seed)
      var typed = ""
      for _ in 0..<40 {
        let before = driver.application.run.cluster
        let key = keys.next()
        typed += key
        driver.type(key)
        if driver.application.topOverlayName != nil { driver.press(.escape) }
        let buffer = driver.application.frame(size: Self.sizes[Int(seed % 2)], glyphs: .unicode)
        var check = Check(reader: try LogsReader(buffer), cluster: driver.application.run.cluster, before: before)
        check.run()
        seen.formUnion(check.seen)
        try #require(check.errors.isEmpty, "seed \(seed), \(typed.debugDescription)\n\(buffer.picture())")
      }
    }
    #expect(seen == ["(", "[", "✓", "was", "vote", "ack", "rep", "commit", "badge"])
  }

  @Test func aLeaderThatChoosesAgainstItsOwnVoteCountsOnce() {
    let driver = ScreenDriver.opening(seed: 41072)
    driver.type("}l4p\n1p\nK}}}}}}K}4t}3lp\n}}}|\n35P}CCP}")
    #expect(driver.picture(80, 24).contains(/S4 chose u from +3 votes/))
  }

  private struct Check {
    let reader: LogsReader
    let cluster: Cluster
    let before: Cluster
    var errors: [String] = []
    var seen: Set<String> = []

    mutating func run() {
      let open = (cluster.nodes.map(commitIndex).max() ?? 0) + 1
      let exists = cluster.nodes.contains { entry(of: $0, at: open) != nil }
      if exists && !reader.columns.contains(where: { $0.index == open }) { errors.append("index \(open) is hidden") }
      for column in reader.columns {
        for (node, row) in zip(cluster.nodes, reader.nodes) { checkEntry(of: node, column, y: row.place.y) }
        checkTally(column)
      }
      for row in reader.nodes { checkCount(under: row.id, y: row.place.y + 1) }
    }

    private mutating func checkCount(under id: NodeID, y: Int) {
      guard let badge = String(reader.rows[y]).firstMatch(of: /(\S+): (\d) of 3 acks/) else { return }
      seen.insert("badge")
      guard let node = cluster.node(id), let raft = node.raft else { return errors.append("S\(id) counts while it is down") }
      let open = reader.columns.first { entry(of: node, at: $0.index)?.sign == "[" }?.index ?? 0
      if entry(of: node, at: open)?.value != String(badge.1) { errors.append("S\(id) does not wait for \(badge.1)") }
      if voters("ack", at: open, of: raft).count != Int(badge.2) { errors.append("S\(id) does not have \(badge.0)") }
    }

    private func commitIndex(of node: SimulatedNode) -> LogIndex {
      max(node.raft?.knownCommit ?? node.disk.hardState.commit, node.application.appliedIndex)
    }

    private func entry(of node: SimulatedNode, at index: LogIndex) -> (value: String, sign: String)? {
      let logged = node.raft.map { $0.replica.log.entry(at: index) } ?? node.disk.entry(at: index)
      let slot = node.raft.map { $0.replica.slots.entry(at: index) } ?? node.disk.slots.first { $0.index == index }
      guard let entry = logged ?? slot else { return nil }
      let value = entry.data.isEmpty ? "no-op" : EntryValue(entry).tag
      if logged == nil { return (value, "(") }
      return (value, index <= commitIndex(of: node) ? "✓" : "[")
    }

    private mutating func checkEntry(of node: SimulatedNode, _ column: LogsReader.Column, y: Int) {
      let text = reader.text(in: column, y: y)
      let held = entry(of: node, at: column.index)
      let signs = String(text.filter("([✓".contains))
      if signs != held?.sign ?? "" || !text.drop(while: "([".contains).hasPrefix(held?.value ?? "") {
        errors.append("S\(node.id) at \(column.index) reads ‘\(text)’")
      }
      if let held { seen.insert(held.sign) }
      guard let former = before.node(node.id).flatMap({ entry(of: $0, at: column.index) }), former.value != held?.value else { return }
      let trace = reader.text(in: column, y: held == nil ? y : y + 1)
      if !["was" + former.value, "✗" + former.value].contains(trace) { errors.append("S\(node.id) has no trace of \(former.value)") }
      seen.insert("was")
    }

    private mutating func checkTally(_ column: LogsReader.Column) {
      let counted = reader.nodes(marked: "●", in: column)
      // In the last column, "2 reports" begins one cell early.
      let wider = LogsReader.Column(index: column.index, span: column.span.lowerBound - 1..<column.span.upperBound)
      let demand = reader.counter.flatMap { counter in
        // The reports that a candidate needs are stated once, for every index that has a row of marks.
        let line = String(reader.rows[counter.y]).filter { $0 != " " }
        let isShared = line.contains("keep") && "●○ø".contains { !reader.nodes(marked: $0, in: column).isEmpty }
        return (isShared ? line : reader.text(in: wider, y: counter.y)).firstMatch(of: /(\d)(vote|ack|rep)/)
      }
      guard let counter = reader.counter, let demand, let raft = cluster.running(counter.id) else {
        if !counted.isEmpty { errors.append("index \(column.index) has marks, but no tally") }
        let isCounting = cluster.nodes.contains { $0.raft?.role == .leader && entry(of: $0, at: column.index)?.sign == "[" }
        if isCounting && reader.counter == nil { errors.append("index \(column.index) has no tally") }
        return
      }
      let noun = String(demand.2)
      let words = reader.rows[1...counter.y + 2].indices.map { reader.text(in: column, y: $0) }
      let hasChosen = String(reader.rows[counter.y]).contains(" chose ")
      let isOutOfReach = hasChosen || words.contains { $0.hasPrefix("nofast") }
      let voteQuorum = isOutOfReach ? 3 : 4
      if isOutOfReach && canCommitFast(column.index, at: raft) { errors.append("index \(column.index) can commit fast") }
      let recovery = cluster.elections.elections.last { $0.candidate == counter.id }?.recoveries.first { $0.index == column.index }
      let reportCount = recovery.map { $0.reports.count { $0.content != .none || $0.term > 0 } } ?? 2
      if Int(demand.1) != ["vote": hasChosen ? counted.count : voteQuorum, "ack": 3, "rep": reportCount][noun] {
        errors.append("index \(column.index) needs \(demand.0)")
      }
      let expected = voters(noun, at: column.index, of: raft)
      let arrived = noun == "vote" && column.index > raft.knownCommit ? counted + reader.nodes(marked: "◌", in: column) : counted
      // The core lists a leader twice if it chose against its own vote.
      if arrived.sorted() != Set(expected).sorted() { errors.append("index \(column.index) has \(noun)s of \(expected)") }
      checkMarksInFlight(noun, column, to: counter.id)

      // The last column may use the rest of the line.
      let end = column.index == reader.columns.last?.index ? reader.rows[0].count : column.span.upperBound
      let lines = (1...2).map { String(reader.rows[counter.y + $0][column.span.lowerBound..<end]) }.joined(separator: "\n")
      let sums = lines.matches(of: /(?m)(?:^| )(\d)●|:(\d)|●/).map { ($0.1 ?? $0.2).flatMap { Int($0) } ?? 1 }
      let overflows = (1...2).contains { reader.rows[counter.y + $0][column.span.upperBound...].prefix(2) != [" ", " "] }
      let isWhole = !lines.contains("more") && !(overflows && column.index >= cluster.lastIndex)
      if isWhole && sums.reduce(0, +) != counted.count { errors.append("the tally of \(column.index) is not the sum of its column") }
    }

    private func canCommitFast(_ index: LogIndex, at raft: RunningNode) -> Bool {
      let leader = raft.replica.id
      let candidates = raft.fastStatus.tallies.first { $0.index == index }?.candidates ?? []
      let voted = candidates.flatMap(\.voters)
      let chosen = raft.replica.log.entry(at: index)?.content
      let opponents = cluster.network.messages.map(\.message).filter { vote in
        vote.kind == .fastVote && !vote.reject && vote.entries.contains { $0.index == index && $0.content != chosen ?? $0.content }
      }
      let bound = voted + opponents.map(\.from)
      let free = cluster.nodes.filter { $0.isAlive && !bound.contains($0.id) && cluster.isConnected($0.id, leader) }
      let best = candidates.filter { chosen == nil || $0.content == chosen }.map(\.voters.count).max() ?? 0
      return best + free.count >= 4
    }

    private mutating func voters(_ noun: String, at index: LogIndex, of raft: RunningNode) -> [NodeID] {
      let replica = raft.replica
      if noun != "rep" && index <= raft.knownCommit {
        seen.insert("commit")
        return cluster.commits[index]?.count?.agreeing ?? []
      }
      seen.insert(noun)
      if noun == "ack" { return cluster.nodes.map(\.id).filter { replica.tracker.progress[$0]?.match ?? 0 >= index } }
      if noun == "vote" { return raft.fastStatus.tallies.filter { $0.index == index }.flatMap(\.candidates).flatMap(\.voters) }
      guard let election = cluster.elections.elections.last(where: { $0.candidate == replica.id }) else { return [] }
      if let recovery = election.recoveries.first(where: { $0.index == index }) {
        return recovery.reports.filter { $0.content != .none || $0.term > 0 }.map(\.voter)
      }
      let reporters = election.answers.filter { $0.isGrant && $0.voter != replica.id && $0.entries.contains { $0.index == index } }
      return reporters.map(\.voter) + (replica.slots.entry(at: index) == nil ? [] : [replica.id])
    }

    private mutating func checkMarksInFlight(_ noun: String, _ column: LogsReader.Column, to counter: NodeID) {
      let replies = cluster.network.messages.filter { item in
        let message = item.message
        guard cluster.network.status(of: item) == .inFlight, message.to == counter, !message.reject else { return false }
        guard message.term == cluster.running(counter)?.term else { return false }
        if noun == "ack" { return message.kind == .appendResponse && message.index >= column.index }
        return message.kind == (noun == "vote" ? .fastVote : .voteResponse) && message.entries.contains { $0.index == column.index }
      }
      let drawn = Set(reader.nodes(marked: "○", in: column))
      let expected = Set(replies.map(\.sender)).subtracting("●◌".flatMap { reader.nodes(marked: $0, in: column) })
      // Once a count has ended, only the replies that agree with it are shown.
      let raft = cluster.running(counter)
      let hasEnded = column.index <= raft?.knownCommit ?? 0 || (noun == "rep" && raft?.role == .leader)
      if hasEnded ? !drawn.isSubset(of: expected) : drawn != expected {
        errors.append("index \(column.index) has \(expected.sorted()) in flight")
      }
    }
  }
}
