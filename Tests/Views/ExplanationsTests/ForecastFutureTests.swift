import Raft
import Runs
import Simulation
import TestSupport
import Testing

@testable import Explanations

/// Checks predictions against futures that are made of ordinary inputs. `FASTRAFT_FULL=1` makes it 2,000 states.
@Suite("Predictions and random futures") struct ForecastFutureTests {
  private static let futureCount: UInt64 = 10
  /// The number of futures in which the verdict is checked too, and of further ones in which the leader does not crash first.
  private static let longFutureCount: UInt64 = 2

  @Test func noFutureContradictsAPrediction() {
    var counts: [String: Int] = [:]
    for seed in Seeds.range(usual: 200, sample: 3) {
      let problems: [String]
      do { problems = try check(UnsettledRun(seed: seed).run, seed: seed, &counts) } catch { problems = ["a command fails: \(error)"] }
      if let first = problems.first { Issue.record("seed \(seed): \(first)") }
      if !problems.isEmpty { counts["contradicted states", default: 0] += 1 }
    }
    for name in ["elections", "universal sentences", "verdicts"] + (Sample.isFull ? ["qualified states", "entries that W calls kept"] : [])
    {
      #expect(counts[name, default: 0] > 0, "no \(name) in \(counts)")
    }
  }

  /// A proposer retries without a leader, and a candidate learns of its new configuration only from a refusal or from a heartbeat.
  /// A proposer resends before an armed crash, replies make one retry, and only some of the appends that complete a change arrive.
  /// Two proposers resend, and the first one's value lets recovery reach the second one's.
  /// A proposer that has not stored its value restarts, and so does a voter that is writing it.
  @Test(arguments: [UInt64(927), 944, 366, 371, 820, 774, 1486, 874, 113, 1283]) func rareFutures(seed: UInt64) throws {
    var counts: [String: Int] = [:]
    #expect(try check(UnsettledRun(seed: seed).run, seed: seed, &counts) == [])
  }

  @Test(
    "The reader catches a false sentence",
    arguments: ["Every possible winner must keep ‘x’.", "Every possible winner would keep nothing there.", "No node can win."])
  func falseSentences(answer: String) throws {
    let run = try Story("nodes=5 fast", "campaign 1\nsettle\npropose 2 x to 3 4 5\ndrop all\npropose 1 y\ncrash 1").run
    let reader = ForecastReader(["What would the next leader keep at index 2?", answer], about: run.cluster)
    let isCaught = (0..<Self.futureCount).contains { seed in
      var future = RandomFuture(of: run, seed: seed)
      future.begin()
      return future.nextLeader().map { !reader.check($0, in: future.run.cluster, hasTicked: true).contradictions.isEmpty } ?? false
    }
    #expect(isCaught)
  }

  private func check(_ run: Run, seed: UInt64, _ counts: inout [String: Int]) throws -> [String] {
    let forecast = ElectionForecast(completing: run.cluster)
    let reader = ForecastReader(forecast.lines, about: run.cluster)
    let kept = fates(in: run).filter { $0.text.hasPrefix("every leader") && !$0.text.contains(", but ") }.map(\.entry)
    var problems: [String] = []
    var showsDependence = false
    for number in 0..<Self.futureCount + (kept.isEmpty ? 0 : Self.longFutureCount) {
      var future = RandomFuture(of: run, seed: seed * 100 + number)
      let isForecast = number < Self.futureCount
      if isForecast { future.crashLeaders() }
      future.begin()
      counts["futures", default: 0] += 1
      let winner = future.nextLeader()
      problems += losses(of: kept, in: future.run.cluster, to: winner)
      guard let winner else { continue }
      counts["elections", default: 0] += 1
      if isForecast {
        let result = reader.check(winner, in: future.run.cluster, hasTicked: future.hasTicked)
        problems += result.contradictions
        showsDependence = showsDependence || result.showsDependence
      } else {
        let successor = future.nextLeader()
        problems += losses(of: kept, in: future.run.cluster, to: successor)
      }
      if number < Self.longFutureCount { problems += checkVerdict(on: winner, in: future, &counts) }
    }
    if reader.isQualified { problems += try checkQualifications(of: forecast, in: run, reader) }
    counts["states", default: 0] += 1
    counts["states near a change", default: 0] += Set(run.cluster.nodes.map(\.confState)).count > 1 || hasOpenChange(run) ? 1 : 0
    counts["universal sentences", default: 0] += reader.universalCount
    counts["entries that W calls kept", default: 0] += kept.count
    counts["qualified states", default: 0] += reader.isQualified ? 1 : 0
    counts["qualified states in which a random future differed", default: 0] += showsDependence ? 1 : 0
    counts["states with a note on resends", default: 0] += reader.awaitsResend ? 1 : 0
    counts["states that could not be tried in full", default: 0] += forecast.isExhaustive ? 0 : 1
    return problems
  }

  private func hasOpenChange(_ run: Run) -> Bool {
    run.cluster.nodes.contains { $0.logEntries(from: $0.currentHardState.commit + 1).contains(where: \.kind.isConfChange) }
  }

  /// What `W` says about the entries at the first index that no running node knows to be committed.
  private func fates(in run: Run) -> [(entry: Entry, text: String)] {
    let index = (run.cluster.nodes.filter(\.isAlive).map(\.knownCommit).max() ?? 0) + 1
    return CommitQuestion(index: index, content: nil, in: run).fates.compactMap { claim in
      guard case .fate(let entry, let fate, let leader) = claim else { return nil }
      return (entry, Wording.verdict(on: entry, fate, undecidedLeader: leader))
    }
  }

  private func losses(of kept: [Entry], in cluster: Cluster, to winner: SimulatedNode?) -> [String] {
    kept.compactMap { entry in
      let isReplaced = cluster.commits[entry.index].map { $0.entry.data != entry.data } ?? false
      let isMissing = winner.map { entry.index >= $0.firstLogIndex && $0.logEntry(at: entry.index)?.data != entry.data } ?? false
      return isReplaced || isMissing ? "W says that every leader keeps \(EntryValue(entry).quoted) at index \(entry.index)" : nil
    }
  }

  private func checkVerdict(on winner: SimulatedNode, in start: RandomFuture, _ counts: inout [String: Int]) -> [String] {
    let report = start.run.recoveries.last { $0.candidate == winner.id }
    guard let verdict = report.flatMap({ RecoveryVerdict(of: $0, in: start.run) }) else { return ["there is no verdict"] }
    counts["verdicts", default: 0] += 1
    var problems: [String] = []
    var fates: [(entry: Entry, text: String)] = []
    for (position, open) in verdict.indexes.enumerated() where open.index >= winner.firstLogIndex {
      let own = winner.logEntry(at: open.index)
      let choice = verdict.outcome.choices[position]
      if let kept = choice.kept, open.values[kept].entry.data != own?.data { problems.append(verdict.headline) }
      for value in verdict.valuesLeft(at: position) {
        let entry = open.values[value].entry
        let isInLog = isSame(own, entry, in: start.run)
        if isInLog || choice.isUndecided != (own == nil && start.run.settings.fastPath) { problems.append(verdict.headline) }
        if let text = verdict.fate(of: value, at: position) { fates.append((entry, text)) }
      }
    }
    let promised = fates.filter { $0.text.contains("will send it again.") }
    let doomed = fates.filter { $0.text.contains("it is lost") }
    if promised.isEmpty && doomed.isEmpty { return problems }
    func commitIndex(of entry: Entry, in cluster: Cluster) -> LogIndex? {
      cluster.commits.records.first { $0.entry.data == entry.data && $0.index >= entry.index }?.index
    }
    var future = start
    let ticks = promised.isEmpty ? 4 : 5 * start.run.settings.electionTicks
    future.runCalmly(ticks: ticks) { cluster in doomed.isEmpty && promised.allSatisfy { commitIndex(of: $0.entry, in: cluster) != nil } }
    counts["values that will be sent again", default: 0] += promised.count
    counts["values that are lost", default: 0] += doomed.count
    for fate in promised where !wasSentAgain(fate.entry, since: start.run.cursor, in: future.run) { problems.append(fate.text) }
    for fate in doomed where !fate.entry.kind.isConfChange {
      guard let index = commitIndex(of: fate.entry, in: future.run.cluster) else { continue }
      if index != fate.entry.index || !fate.text.contains("once another") { problems.append(fate.text) }
    }
    return problems
  }

  private func isSame(_ own: Entry?, _ entry: Entry, in run: Run) -> Bool {
    guard let own, own.data == entry.data else { return false }
    return run.settings.fastPath ? own.content == entry.content : own.term == entry.term
  }

  private func wasSentAgain(_ entry: Entry, since event: Int, in run: Run) -> Bool {
    if run.cluster.commits.records.contains(where: { $0.entry.data == entry.data && $0.index != entry.index }) { return true }
    return run.records(ofEventsAfter: event).flatMap(\.facts).contains { fact in
      guard case .delivered(let item) = fact, item.sentByEvent > event else { return false }
      return [.propose, .fastProposal].contains(item.message.kind) && item.message.entries.contains { $0.data == entry.data }
    }
  }

  /// Types the commands of an election in which the two tables differ, and of its counterpart, and reads the winners' logs.
  private func checkQualifications(of complete: ElectionForecast, in start: Run, _ reader: ForecastReader) throws -> [String] {
    var problems: [String] = []
    let places = Array(complete.indexes.indices)
    for position in complete.isFastPath && !places.isEmpty ? places.map(Optional.some) : [nil] {
      guard let other = complete.qualifyingTable(at: position) else { continue }
      let compared = position.map { [$0] } ?? places
      func play(_ row: ElectionForecast.Row, in table: Int) throws -> [String]? {
        var forecast = complete
        forecast.shown = table
        var run = start
        for command in forecast.commands(for: row.ballot) { try run.perform(line: command) }
        while run.cluster.node(row.ballot.candidate)?.isWriting == true { run.apply(.persist(row.ballot.candidate)) }
        guard let winner = run.cluster.node(row.ballot.candidate), winner.raft?.role == .leader else { return nil }
        return compared.map { place in
          let index = complete.indexes[place].index
          let name = reader.name(at: index, of: winner, in: run.cluster)
          let entry = winner.logEntry(at: index)
          return name == "nothing" ? name : name + (complete.isFastPath ? "\(entry?.content ?? ContentID.none)" : "\(entry?.term ?? 0)")
        }
      }
      var isShown = false
      for (one, rival) in [(0, other), (other, 0)] {
        let rivalRows = complete.tables[rival].rows
        for row in complete.tables[one].rows where !isShown {
          func differs(_ other: ElectionForecast.Row) -> Bool {
            compared.contains { row.outcome.choices[$0].kept != other.outcome.choices[$0].kept }
          }
          // To win without a repair is new too.
          let asEasy = rivalRows.filter { row.needsRepair || !$0.needsRepair }
          let isNewWinner = position == nil && !asEasy.contains { $0.ballot.candidate == row.ballot.candidate }
          let alike = rivalRows.filter { $0.outcome.voters == row.outcome.voters }
          let counterparts = alike.isEmpty ? rivalRows : alike
          guard isNewWinner || counterparts.allSatisfy(differs), let result = try play(row, in: one) else { continue }
          isShown = try isNewWinner || counterparts.first.map { try play($0, in: rival) != result } ?? true
        }
      }
      if !isShown { problems.append("no election differs, against: \(complete.answer(at: position).text)") }
    }
    return problems
  }
}
