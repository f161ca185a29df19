import ClusterView
import Narration
import Runs
import TestRuns
import Testing

@Suite("A commit's headline") struct CommitNewsTests {
  private static let regions = "tick=1036ms jitter=0 round-trips=64ms,84ms,143ms,147ms,110ms,217ms,116ms,175ms,197ms,259ms"

  private func news(_ settings: String, _ commands: String) throws -> NewsItem {
    var run = try Run.passing("cluster nodes=5 \(settings)\ncampaign 1\nsettle\n")
    let start = run.cursor
    for line in commands.split(separator: ";") { try run.perform(line: String(line)) }
    return try #require(run.news(since: start)?.items.first { $0.kind == .commit })
  }

  @Test func namesTheCountThatAnsweredTheClient() throws {
    #expect(try news("recommended " + Self.regions, "propose 2 x;wait 200ms").sentence.hasPrefix("S2 commits ‘x’ directly"))
  }

  @Test func doesNotBlameAnOutageOnTheCounting() throws {
    let item = try news("seed=3 recommended", "isolate 2;propose 2 x;wait 1500ms;heal;play until committed any x at 2")
    #expect(item.sentence.contains("it waited") && !item.sentence.contains("counts the replies"))
  }

  @Test func comparesDelaysOnlyOnEqualLinks() throws {
    let commands = "propose 2 x;play until committed 2 x"
    #expect(try news("", commands).reasons == ["Classic Raft needs 3."])
    #expect(try news(Self.regions, commands).reasons.isEmpty)
  }
}
