import Exports
import Lessons
import Presentation
import Races
import Runs
import Simulation
import TestSupport
import Testing

@Suite("Web pages of lessons and races", .ownThread, .fullRunOnly, .enabled(if: Browser.path != nil, Comment(rawValue: Browser.skipReason)))
struct LessonPageTests {
  @Test("A lesson draws the messages in flight, asks a question and reveals the answer") func lesson() throws {
    let text = """
      # Votes
      teaches how votes are counted
      cluster nodes=5 seed=7 fast
      page Votes
      campaign 1
      settle
      propose 3 x
      deliver all MsgFastProp
      | {4|messages MsgFastVote} votes are in flight.
      ? delays: How many message delays does the commit take?
      - one
      + two
      deliver all MsgFastVote
      | It takes {two|delays}.

      """
    let lesson = try LessonPlayback(Lesson.parse(text, file: "votes", rules: .current), file: "votes")
    let script = """
      const seen = [text("#card"), text("#stage .cluster").match(/vote x/g).length, text("#pages")];
      press("a");
      seen.push(text("#card"));
      setTimeout(() => {
        seen.push(text("#card"), location.hash);
        press("ArrowLeft");
        report([...seen, location.hash]);
      }, 3500);
      """
    let seen = try Browser.report(from: WebPageExport.text(of: lesson), script: script)
    #expect(seen[0].contains("4 votes are in flight."))
    #expect(seen[1] == "4")
    #expect(seen[2] == "1 of \(lesson.stops.count)")
    #expect(seen[3].hasSuffix("Watch what happens."))
    #expect(["You chose one.", "The answer: two.", "It takes two."].allSatisfy(seen[4].contains))
    #expect(seen[5...] == ["#page=2", "#page=1"])
  }

  @Test("No label of a message touches a node or another label") func labels() throws {
    let text = """
      # Crowd
      teaches how a crowded picture looks
      cluster nodes=7 seed=7 direct
      page Crowd
      campaign 1
      settle
      contend 3 first 6 second
      step 9
      | {S1|leader} has many messages to handle.

      """
    let lesson = try LessonPlayback(Lesson.parse(text, file: "crowd", rules: .current), file: "crowd")
    let script = """
      const boxes = (query) => [...document.querySelectorAll(`#stage .cluster ${query}`)].map((node) => node.getBoundingClientRect());
      const labels = boxes("[data-target^=message] rect");
      const others = [...labels, ...boxes("[data-target^=node] text")];
      const meets = (one, other) => one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom;
      report([labels.length, labels.filter((label) => others.some((other) => other !== label && meets(label, other))).length]);
      """
    let seen = try Browser.report(from: WebPageExport.text(of: lesson), script: script).compactMap { Int($0) }
    #expect(seen[0] >= 2)
    #expect(seen[1] == 0)
  }

  @Test func aRacePrintsItsBarsInTheLightColours() throws {
    var race = Race(settings: ClusterSettings(nodeCount: 5, seed: 1))
    for line in ["campaign 1", "settle", "propose 2 x", "settle"] { try race.perform(try #require(try Command.parse(line))) }
    let script = """
      const theme = () => document.documentElement.dataset.theme;
      document.documentElement.dataset.theme = "dark";
      for (const rule of document.styleSheets[0].cssRules) if (rule.media?.mediaText === "print") rule.media.mediaText = "all";
      window.dispatchEvent(new Event("beforeprint"));
      const seen = [theme(), getComputedStyle(element(".proposal i")).webkitPrintColorAdjust];
      window.dispatchEvent(new Event("afterprint"));
      report([...seen, theme()]);
      """
    #expect(try Browser.report(from: RacePageExport.text(of: race, title: "a race"), script: script) == ["light", "exact", "dark"])
  }

  @Test("A race opens with its result, and plays from the start") func race() throws {
    var race = Race(settings: ClusterSettings(nodeCount: 5, seed: 1))
    for line in ["campaign 1", "settle", "propose 2 x", "settle", "contend 2 y 3 z", "settle"] {
      try race.perform(try #require(try Command.parse(line)))
    }
    let script = """
      const seen = [text("#proposals")];
      press("Home"); seen.push(text("#proposals"), ...[...document.querySelectorAll(".lane")].map((lane) => lane.textContent));
      element("#play").click();
      setTimeout(() => report([...seen, text("#place")]), 1000);
      """
    let seen = try Browser.report(from: RacePageExport.text(of: race, title: "a race"), script: script)
    let ahead = try #require(race.rows.first?.marginMicroseconds) / 1000
    #expect(seen[0].contains("Fast Raft wins by \(ahead) ms.") && seen[0].contains("Fell back") && !seen[1].contains("Raft wins"))
    #expect(seen[2].contains("S2→all propose x") && seen[3].contains("S2→S1 forward x") && !seen[2].contains("commits x"))
    #expect(!seen[4].hasPrefix("0 ms"))
  }
}
