import Explanations
import Narration
import Raft
import Runs
import Simulation
import Testing

@Suite("The answer to why") struct AccountTests {
  private static let partition = "partition 1 2; propose 2 mine; step 6"

  private func account(of name: String, in run: Run) throws -> Account {
    Account(of: .request(try #require(run.requestID(named: name))), in: run)
  }

  private func following(_ account: Account, in start: Run) throws -> Run {
    var run = start
    for command in try #require(account.advice).commands { try run.perform(line: command) }
    return run
  }

  @Test func aLostValueIsTheDefaultSubjectAndCanBeSentAgain() throws {
    let run = try Run("nodes=5 classic", Self.partition + "; campaign 3; settle; propose 3 other; settle; heal; tick 3; settle")
    let mine = try account(of: "mine", in: run)
    #expect(run.whySubjects(about: 1, following: nil).first.map(run.name) == "‘mine’")
    #expect(mine.past.count > 1 && mine.conclusion == "‘mine’ is lost: index 2 went to S3's no-op.")
    #expect(try following(mine, in: run).cluster.commits.records.last?.tag == "mine")
  }

  @Test func theAdviceForAWaitingValueCommitsThatValue() throws {
    let run = try Run("nodes=5 classic", Self.partition)
    let mine = try account(of: "mine", in: run)
    #expect(mine.conclusion.hasPrefix("‘mine’ is waiting: S1 has no majority") && mine.outlook == "If you only wait, ‘mine’ is lost.")
    #expect(try following(mine, in: run).cluster.commits.records.last?.tag == "mine")
  }

  @Test(arguments: ["x", "y"]) func eachValueOfACollisionHasItsOwnOutcome(name: String) throws {
    let run = try Run("nodes=5 fast", "contend 2 x 4 y")
    #expect(try account(of: name, in: run).advice?.outcome.hasPrefix("‘\(name)’ commits at index") == true)
  }

  @Test func aValueThatTheLeaderHasPassedOverIsNotSaidToBeAtRiskThere() throws {
    let run = try Run("nodes=5 fast", "propose 2 a; propose 3 mine; propose 4 c; wait 25")
    let chosen = try #require(run.cluster.leaderNode?.logEntry(at: 2).map(EntryValue.init))
    for name in ["a", "mine", "c"] where .text(name) != chosen { #expect(try account(of: name, in: run).diagnosis?.fates == []) }
  }

  @Test func aNodesPastComesFirst() throws {
    let run = try Run("nodes=3 classic", "crash 2; propose 1 x; settle; crash 1; restart 2")
    let lines = Account(of: .goal(.elect(2)), in: run).lines
    let order = ["S2 crashes", "S2 restarts", "S2 is not the leader", "more up-to-date log", "Run `"].map { words in
      lines.firstIndex { $0.contains(words) } ?? -1
    }
    #expect(order == order.sorted() && !order.contains(-1), "\(lines)")
  }

  @Test(arguments: [
    ("crash 2", 2, Relief.nothingWaits), ("crash 1", 1, .waitingIsEnough), ("crash 1; crash 2; crash 3", 1, .repairHelps),
    ("crash 1; crash 2; crash 3; crash 4", 1, .neither),
  ])
  func aRestartIsOfferedOnlyIfItHelps(lines: String, node: UInt64, relief: Relief) throws {
    #expect(try Run("nodes=5 fast", lines).cluster.relief(from: [.restart(.init(node))]) == relief)
  }
}
