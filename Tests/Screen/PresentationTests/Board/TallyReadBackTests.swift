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
    // In seed 10, two acks stand in for votes. In seed 70, a truncation drops entries that are not adjacent. In seed 129, a meter is
    // wider than its panel.
    for seed in Seeds.chosen(usual: 200, sample: [3, 4, 10, 70, 129]) {
      let mode = ["fast", "recommended", "classic"][Int(seed % 3)]
      let settings = try ScenarioSettings.parse(
        "cluster nodes=\([5, 5, 3, 7][Int(seed / 3 % 4)]) seed=\(seed) \(mode) drop-when-down", rules: .current)
      let driver = ScreenDriver(ClusterScreen(run: Start(newCluster: settings).run))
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
        #expect(check.errors.isEmpty, "seed \(seed), \(typed.debugDescription)\n\(buffer.picture())")
        if !check.errors.isEmpty { break }
      }
    }
    #expect(seen.isSuperset(of: ["(", "[", "✓", "was", "vote", "ack", "ballot", "commit"]), "\(seen)")
  }

  @Test(arguments: ["|\n1p\n}", "345x1p\n}"]) func absentVotersAreNamed(keys: String) throws {
    let driver = ScreenDriver.opening(isFast: false)
    driver.type(keys)
    let buffer = driver.application.frame(size: Self.sizes[1], glyphs: .unicode)
    let cluster = driver.application.run.cluster
    var check = Check(reader: try LogsReader(buffer), cluster: cluster, before: cluster)
    check.run()
    #expect(check.errors.isEmpty && check.seen.contains("absence"), "\(check.errors)\n\(buffer.picture())")
  }

  @Test func aLeaderThatChoosesAgainstItsOwnVoteCountsOnce() throws {
    let driver = ScreenDriver.opening(seed: 41072)
    driver.type("}l4p\n1p\nK}}}}}}K}4t}3lp\n}}}|\n35P}CCP}")
    let rows = try LogsReader(driver.application.frame(size: Self.sizes[1], glyphs: .unicode)).tallies
    #expect(rows.filter { $0.text.contains("chose") }.flatMap(\.counted).count { $0 == 4 } == 1)
  }

  private struct Check {
    let reader: LogsReader
    let cluster: Cluster
    let before: Cluster
    var errors: [String] = []
    var seen: Set<String> = []

    private var majority: Int { cluster.nodes.count / 2 + 1 }
    private var fastQuorum: Int { (3 * cluster.nodes.count + 3) / 4 }

    mutating func run() {
      let open = (cluster.nodes.map(commitIndex).max() ?? 0) + 1
      let exists = cluster.nodes.contains { entry(of: $0, at: open) != nil }
      if exists && !reader.columns.contains(where: { $0.index == open }) { errors.append("index \(open) is hidden") }
      for column in reader.columns {
        for (node, row) in zip(cluster.nodes, reader.nodes) { checkEntry(of: node, column, y: row.place.y) }
      }
      for row in reader.tallies { check(row) }
      let isCounting = cluster.nodes.contains { $0.raft?.role == .leader && entry(of: $0, at: open)?.sign == "[" }
      if isCounting && reader.tallies.isEmpty { errors.append("index \(open) has no tally") }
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
      // Without a line under the entries, one trace above the index stands for all.
      guard held == nil || reader.hasLinesBetweenNodes else { return }
      // On a partition's wall, the wall's own label can follow the trace.
      let trace = String(reader.text(in: column, y: held == nil ? y : y + 1).prefix { !"↑↓".contains($0) })
      if !["was" + former.value, "✗" + former.value].contains(trace) { errors.append("S\(node.id) has no trace of \(former.value)") }
      seen.insert("was")
    }

    private mutating func check(_ row: LogsReader.Tally) {
      if row.text.contains(/no leader is counting|nothing to count/) { return checkUncounted(row) }
      if row.text.contains("keep") { return checkReports(row) }
      // A sentence that gives a rule does not say who counts.
      guard let opening = row.text.firstMatch(of: /S(\d) (?:has|chose|committed|won|lost)\s/), let id = NodeID(opening.1) else { return }
      guard let raft = cluster.running(id) else { return errors.append("S\(id) counts while it is down") }
      let namedAckCount = row.text.contains(/(?:'s|its own) ack/) ? 1 : 0
      let ackCount = row.text.firstMatch(of: /and (\d) acks/).flatMap { Int($0.1) } ?? namedAckCount
      let voterCount = row.counted.count - ackCount
      if let amount = row.text.firstMatch(of: /(?:has|with) (\d) \w/), Int(amount.1) != voterCount {
        errors.append("‘\(amount.0)’ is not what the row shows")
      }
      if let need = row.text.firstMatch(of: /needs (\d)/), Int(need.1) != row.line { errors.append("‘\(need.0)’ is not at the line") }
      checkAbsences(row, counter: id)
      // The shortest sentence of a direct commit does not say what was counted.
      let isBareCommit = row.text.contains(/directly\s*$/) && row.text.contains("committed")
      let isDirectByVotes = isBareCommit && row.index.flatMap { cluster.commits[$0]?.directCommits.first?.track } == .fast
      let isVote = isDirectByVotes || row.text.contains(/vote|chose|fast/)
      let needed = isVote && row.index != nil ? fastQuorum : majority
      if row.line ?? needed != needed { errors.append("the line of ‘\(row.text)’ is not at \(needed)") }
      guard let index = row.index else { return checkBallots(row, of: raft) }
      let expected = voters(in: row, isVote: isVote, at: index, of: raft)
      // Votes that came after the leader's choice have no place.
      let isExact = raft.role == .leader && !row.text.contains("chose") && !row.text.contains("directly")
      if isExact ? Set(row.counted) != expected : !expected.isSuperset(of: row.counted) {
        errors.append("‘\(row.text)’ should have \(expected.sorted())")
      }
      let kind: MessageKind = isVote ? .fastVote : .appendResponse
      checkInFlight(row, to: id) { [cluster] reply in
        // The leader's ack is its vote for the value in its log.
        let isLeadersAck = reply.kind == .appendResponse && reply.from == raft.leader && reply.index >= index
        if isVote && isLeadersAck { return cluster.node(reply.from)?.logEntry(at: index).map { EntryValue($0).tag } == row.label }
        return reply.kind == kind && (isVote ? reply.entries.contains { $0.index == index } : reply.index >= index)
      }
      if row.text.contains("cannot get") && canCommitFast(index, at: raft) { errors.append("index \(index) can commit fast") }
    }

    private mutating func checkAbsences(_ row: LogsReader.Tally, counter: NodeID) {
      for absence in row.text.matches(of: /[;:] (S[S\d,-]+) (?:is|are) (down|cut off)/) {
        seen.insert("absence")
        for id in absence.1.compactMap({ NodeID(String($0)) }) {
          let isDown = cluster.running(id) == nil
          let isTrue = absence.2 == "down" ? isDown : !isDown && !cluster.isConnected(id, counter)
          if !isTrue { errors.append("S\(id) is not \(absence.2)") }
        }
      }
    }

    private mutating func voters(in row: LogsReader.Tally, isVote: Bool, at index: LogIndex, of raft: RunningNode) -> Set<NodeID> {
      if row.text.contains(" committed ") {
        seen.insert("commit")
        let commit = cluster.commits[index]
        let isDirect = row.text.contains(/directly|'s ack|its own ack|and \d acks/)
        return Set((isDirect ? commit?.directCommits.first?.count : commit?.count)?.agreeing ?? [])
      }
      seen.insert(isVote ? "vote" : "ack")
      // A proposer's count is of the nodes that it has heard from, so they must at least have had the value.
      if raft.role != .leader { return Set(cluster.nodes.filter { entry(of: $0, at: index) != nil }.map(\.id)) }
      guard isVote else { return Set(cluster.nodes.map(\.id).filter { raft.replica.tracker.progress[$0]?.match ?? 0 >= index }) }
      let candidates = raft.fastStatus.tallies.filter { $0.index == index }.flatMap(\.candidates)
      return Set(candidates.filter { Explainer(cluster).value(of: $0.entry).tag == row.label }.flatMap(\.voters))
    }

    private mutating func checkBallots(_ row: LogsReader.Tally, of raft: RunningNode) {
      guard row.title.hasPrefix("term"),
        let election = cluster.elections.elections.last(where: { "term \($0.term)" == row.title && $0.candidate == raft.replica.id })
      else { return }
      seen.insert("ballot")
      if Set(row.counted) != Set(election.grants) { errors.append("‘\(row.text)’ should have \(election.grants)") }
      checkInFlight(row, to: election.candidate) { $0.kind == .voteResponse && $0.term == election.term }
    }

    private mutating func checkReports(_ row: LogsReader.Tally) {
      guard let id = row.text.firstMatch(of: /S(\d) (?:must )?keep/).flatMap({ NodeID($0.1) }),
        let election = cluster.elections.elections.last(where: { $0.candidate == id })
      else { return }
      let grants = Set(election.grants)
      let hasReports = row.text.contains(" …") ? grants.isStrictSuperset(of: row.counted) : grants == Set(row.counted)
      if !hasReports { errors.append("‘\(row.text)’ should have the reports of \(election.grants)") }
      checkInFlight(row, to: id) { $0.kind == .voteResponse && $0.entries.contains { $0.index == row.index } }
    }

    private mutating func checkUncounted(_ row: LogsReader.Tally) {
      guard let index = row.index, let leader = cluster.leaderNode?.raft, leader.term >= cluster.nodes.compactMap(\.raft?.term).max() ?? 0
      else { return }
      let isOpen = index > leader.knownCommit
      let isCounted = leader.replica.log.lastIndex >= index || leader.fastStatus.tallies.contains { $0.index == index }
      if isOpen && isCounted { errors.append("S\(leader.replica.id) counts for index \(index)") }
    }

    private mutating func checkInFlight(_ row: LogsReader.Tally, to counter: NodeID, isReply: (Message) -> Bool) {
      let replies = cluster.network.messages.filter { item in
        cluster.network.status(of: item) == .inFlight && item.message.to == counter && !item.message.reject && isReply(item.message)
      }
      if !Set(replies.map(\.sender)).isSuperset(of: row.inFlight) { errors.append("‘\(row.text)’ has a reply that is not in flight") }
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
      return best + free.count >= fastQuorum
    }
  }
}
