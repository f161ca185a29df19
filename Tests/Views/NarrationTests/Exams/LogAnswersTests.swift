import Narration
import Raft
import Runs
import Simulation
import StateSearch
import TestRuns
import TestSupport
import Testing

@Suite("Exam questions about logs") struct LogAnswersTests {
  private static let figure7 = "1114455666 111445566 1114 11144556666 111445566677 1114444 11122233333"

  private func end(of history: LogHistory) throws -> Cluster {
    for word in ["\ngiven ", "break=", "\nlie "] { #expect(!history.text.contains(word)) }
    return try Run.passing(history.text).cluster
  }

  private func terms(_ logs: [GivenState.Log]) -> [[Term]] { logs.map { $0.entries.map(\.term) } }

  @Test func figure7HasThePapersAnswersAndAHistory() throws {
    let answers = try LogAnswers(Self.figure7)
    #expect(answers.winners == "S1, S2, S4 or S5 can win the next election.")
    #expect(answers.candidacies.map(\.voters.count) == [5, 4, 2, 6, 7, 3, 1])
    #expect(
      answers.safety == [
        "Every future leader will have indexes 1 to 9 of S1's log.",
        "The next leader overwrites the entries that differ from those, at S6 and S7.",
        "Any entry from index 10 on can still be overwritten.",
      ])
    #expect(terms(try end(of: try #require(answers.history)).logs) == terms(answers.settings.givenLogs))
  }

  @Test(arguments: [[60, 59, 1], [64, 64, 64]]) func aHistoryMayHaveAsManyLeadersAsTheManualSays(lengths: [Int]) throws {
    let answers = try LogAnswers(lengths.map { (1...$0).map(String.init).joined(separator: " ") }.joined(separator: " | "))
    #expect(terms(try end(of: try #require(answers.history)).logs) == terms(answers.settings.givenLogs))
  }

  @Test func aLongPlanIsMadeInPiecesSoThatEscCanStopIt() throws {
    let log = (1...40).map(String.init).joined(separator: " ")
    var search = HistorySearch(ClusterSettings(logs: try LogFigure.logs(in: "\(log) | \(log) | \(log)")))
    for _ in 0..<10 { _ = search.advance() }
    #expect(search.planCount == 0)
  }

  @Test func aLaterLeaderMayHaveLeftNoEntry() throws {
    let answers = try LogAnswers("12 11 11")
    #expect(answers.history?.lastTerm == 3 && GivenWarning(answers.settings) == nil)
    #expect(answers.safety.last == "Any entry from index 2 on can still be overwritten.")
  }

  @Test(arguments: [
    ("1 (x) | 1 (x) | 1 (x) | 1 (y) | 1", "Index 2 is still open."),
    ("1 (x) | 1 (x) | 1 (x) | 1 (x) | 1", "Index 2: Every possible winner must keep ‘x’."),
  ])
  func aValueIsSafeOnlyIfEveryWinnerMustKeepIt(figure: String, sentence: String) throws {
    #expect(try LogAnswers(figure).safety.last == sentence)
  }

  @Test func aGivenTermRulesOutLaterLeaders() throws {
    let scenario = try Scenario.parse("given logs 12 11 11\ngiven term 1 2\n", file: "f", rules: .current)
    #expect(LogAnswers(completing: scenario.settings).isImpossible)
  }

  @Test func anImpossibleStateNamesItsRuleAndEntries() throws {
    guard case .impossible(let rule, let marks)? = try LogAnswers("1 2 3 | 1 1 3").verdict else {
      Issue.record("the logs are not impossible")
      return
    }
    #expect(rule.hasPrefix("log matching is broken") && marks == [1: [2, 3], 2: [2, 3]])
  }

  @Test(arguments: [
    "1 1 (x) | 1 1 (y) | 1", "1 (x) | 1 | .. (x)", "1 x t1 | 1 (x) | 1 (y)", #"t1 "" t1 t1 | t1 ("") | t1"#,
    "1 x t2 no-op t2 | 1 (x) | 1 .. (z)",
  ])
  func selfApprovedEntriesGetAHistory(figure: String) throws {
    let answers = try LogAnswers(figure)
    let logs = try end(of: try #require(answers.history)).logs
    #expect(logs.map(\.slots) == answers.settings.givenLogs.map(\.slots) && terms(logs) == terms(answers.settings.givenLogs))
  }

  @Test func aHistoryThatIsTooLongIsNotCalledImpossible() throws {
    let answers = try LogAnswers("t1000000 | - | -")
    #expect(answers.possibility.lead == "No history found.")
  }

  @Test func theLogsOfRandomRunsGetAHistory() throws {
    let seeds = Seeds.range(usual: 1000, sample: 12)
    var notFoundCount = 0
    for seed in seeds {
      let given = Cluster(randomRun: seed, isFast: seed % 2 == 0).settingsWithLogs
      let answers = LogAnswers(completing: given)
      #expect(!answers.isImpossible, "seed \(seed)")
      guard let history = answers.history else {
        notFoundCount += 1
        continue
      }
      let logs = try end(of: history).logs
      #expect(terms(logs) == terms(given.givenLogs) && logs.map(\.slots) == given.givenLogs.map(\.slots), "seed \(seed)")
      for (found, wanted) in zip(logs.flatMap(\.entries), given.givenLogs.flatMap(\.entries))
      where ![found.value, wanted.value].contains(.noop) {
        #expect(found.value == wanted.value, "seed \(seed)")
      }
    }
    #expect(notFoundCount * 100 <= seeds.count)
  }

  @Test func everyVerdictAgreesWithThePaper() {
    let (termCount, indexCount) = (Sample.size(3, full: 4), Sample.size(2, full: 3))
    // Leaders of later terms may leave no entry.
    let paper = ReachableLogs(termCount: termCount + 3, indexCount: indexCount)
    let logs = ReachableLogs.logs(termCount: termCount, indexCount: indexCount)
    for first in logs.indices {
      for second in first..<logs.count {
        for third in second..<logs.count {
          let state = [logs[second], logs[third], logs[first]]
          let answers = LogAnswers(completing: ClusterSettings(logs: state.map { GivenState.Log(terms: $0.map { Term($0) }) }))
          #expect(paper.reachable.contains(state) ? answers.history?.sendsBeforeWriting == false : answers.isImpossible, "\(state)")
        }
      }
    }
  }
}
