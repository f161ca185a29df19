import Foundation
import Raft
import RaftExplanation
import RaftExport
import RaftLessons
import RaftSession
import RaftSimulation
import Testing

@Suite("A run as a web page") struct WebPageTests {
  private func run(_ name: String) throws -> Run {
    var runner = ScenarioRunner(scenario: try #require(BuiltInScenario.named(name)).scenario(), file: name)
    runner.runToEnd()
    return runner.run
  }

  /// What the page knows of the run.
  private func data(of page: String) throws -> [String: Any] {
    let start = try #require(page.range(of: "<script id=\"run\" type=\"application/json\">"))
    let end = try #require(page.range(of: "</script>", range: start.upperBound..<page.endIndex))
    return try #require(JSONSerialization.jsonObject(with: Data(page[start.upperBound..<end.lowerBound].utf8)) as? [String: Any])
  }

  /// A cell as the page has it, in words.
  private func text(_ cell: Any?) -> String {
    guard let cell = cell as? [Any] else { return cell is Int ? "compacted" : "nothing" }
    return "\(cell[0]) \(cell[1]) \(cell[2])"
  }

  private func text(_ cell: CellView) -> String {
    switch cell {
    case .missing: return "nothing"
    case .compacted: return "compacted"
    case .entry(let entry):
      let flags =
        (entry.approval == .leaderApproved ? 1 : 0) + (entry.isCommitted ? 2 : 0) + (entry.track == .fast ? 4 : 0)
        + (entry.differsFromLeader ? 8 : 0)
      return "\(entry.tag) \(entry.term) \(flags)"
    }
  }

  @Test("What it holds of each node behind each event is what the node holds", arguments: ["partition", "contention", "break-m16"])
  func logs(name: String) throws {
    var run = try run(name)
    let events = try #require(data(of: WebPageExport.text(of: run))["events"] as? [[String: Any]])
    #expect(events.count == run.eventCount + 1)
    var roles: [String: String] = [:]
    var cells: [String: [String: Any]] = [:]
    run.seek(to: 0)
    for (number, event) in events.enumerated() {
      if number > 0 { run.stepForward() }
      for (node, change) in event["nodes"] as? [String: [String: Any]] ?? [:] {
        if let role = change["role"] as? String { roles[node] = role }
        cells[node, default: [:]].merge(change["cells"] as? [String: Any] ?? [:]) { $1 }
      }
      let view = run.view()
      for row in view.rows {
        let held = row.cells.indices.map { text(cells["S\(row.id)"]?["\((view.indexes?.lowerBound ?? 1) + LogIndex($0))"]) }
        #expect(held == row.cells.map(text), "event \(number), S\(row.id)")
        #expect((roles["S\(row.id)"] == "down") == !row.isAlive)
        #expect((roles["S\(row.id)"] == "leader") == (row.isAlive && row.role == .leader))
      }
    }
  }

  /// A race with an uncontended proposal and two that want the same index.
  private func race() throws -> Race {
    var race = Race(settings: ClusterSettings(nodeCount: 5, seed: 1))
    for line in ["campaign 1", "settle", "propose 2 x", "settle", "contend 2 y 3 z", "settle"] { try race.perform(line: line) }
    return race
  }

  @Test("A race's page has each proposal with the times of both lanes, and only messages of its story") func raceData() throws {
    let race = try race()
    let page = RacePageExport.text(of: race, title: "a race")
    let data = try data(of: page)
    let proposals = try #require(data["proposals"] as? [[String: Any]])
    #expect(proposals.map { $0["value"] as? String } == ["x", "y", "z"])
    for (proposal, row) in zip(proposals, race.rows) {
      #expect((proposal["fast"] as? UInt64) == row.fast.microseconds && (proposal["classic"] as? UInt64) == row.classic.microseconds)
    }
    let end = try #require(data["end"] as? Int)
    let lanes = try #require(data["lanes"] as? [[String: Any]])
    for lane in lanes {
      let messages = try #require(lane["messages"] as? [[Any]])
      #expect(messages.count > 20)
      #expect(
        messages.allSatisfy { ($0[3] as? Int ?? -1) >= 0 && ($0[3] as? Int ?? 0) <= end && ($0[4] as? Int ?? -1) >= ($0[3] as? Int ?? 0) })
    }
    #expect(!page.contains("{{"))
  }

  @Test(
    "A race's page opens with who won, and grows its bars from the start when it is played",
    .enabled(if: Browser.path != nil, Comment(rawValue: Browser.skipReason)))
  func racePage() throws {
    let script = """
      const press = (key) => document.dispatchEvent(new KeyboardEvent("keydown", { key }));
      const seen = [element("#proposals").textContent];
      press("Home"); seen.push(element("#proposals").textContent);
      press("ArrowRight"); seen.push(element("#place").textContent);
      press("End");
      // Without a window nothing is painted, and frames may never come.
      window.requestAnimationFrame = (move) => setTimeout(() => move(performance.now()), 16);
      element("#play").click();
      const look = (tries) => {
        const place = element("#place").textContent;
        if (place.startsWith("0 ms") && tries > 0) { setTimeout(() => look(tries - 1), 100); return; }
        document.title = [...seen, place].join("|");
      };
      look(40);
      """
    let document = try Browser.document(of: RacePageExport.text(of: try race(), title: "a race"), after: script)
    let title = try #require(document.range(of: "<title>")).upperBound
    let seen = document[title...].prefix { $0 != "<" }.split(separator: "|").map(String.init)
    try #require(seen.count == 4, "\(seen)")
    #expect(seen[0].contains("The fast track wins by 11 ms.") && seen[0].contains("Classic Raft wins by") && seen[0].contains("fell back"))
    #expect(seen[1].contains("fast: 0 ms …") && !seen[1].contains("wins"))
    #expect(!seen[2].hasPrefix("0 ms") && !seen[3].hasPrefix("0 ms"), "it steps, and it plays")
  }

  @Test("No value of a run ends the page, or its title") func escapes() throws {
    var run = Run(settings: ClusterSettings(nodeCount: 1))
    run.act(.campaign(1))
    run.act(.propose(node: 1, value: "</script><!--<script>"))
    let page = WebPageExport.text(of: run, title: "a < b & </title>")
    #expect(page.components(separatedBy: "</script>").count == 3 && page.contains("<title>a &lt; b &amp; &lt;/title&gt;</title>"))
    let last = try #require((data(of: page)["events"] as? [[String: Any]])?.last?["lines"] as? [[String]])
    #expect(last[0][2] == "is asked to propose ‘</script><!--<script>’")
  }

  @Test("It opens where the cursor stands, also at the end") func opening() throws {
    var run = try run("leader-dies-after-fast-commit")
    for event in [run.eventCount, 7] {
      run.seek(to: event)
      #expect(try data(of: WebPageExport.text(of: run))["start"] as? Int == event)
    }
  }

  @Test("A run of a thousand events is less than a megabyte") func size() {
    var schedule = RandomSchedule(seed: 7)
    schedule.run(eventCount: 1000)
    var run = Run(settings: schedule.cluster.settings)
    for input in schedule.inputs.prefix(1000) { run.act(input) }
    #expect(WebPageExport.text(of: run).utf8.count < 1_000_000)
  }

  @Test(
    "It is gone through with keys, buttons and clicks, without a network",
    .enabled(if: Browser.path != nil, Comment(rawValue: Browser.skipReason)))
  func clicks() throws {
    var run = try run("leader-dies-after-fast-commit")
    run.seek(to: 0)
    let elected = try #require(run.milestones.first { $0.kind == .election }?.event)
    let script = """
      const opening = element("#opening").hidden ? "" : element("#opening").textContent;
      const place = () => element("#place").textContent + " " + element("tbody").textContent;
      const press = (key) => document.dispatchEvent(new KeyboardEvent("keydown", { key }));
      const seen = [place()];
      press("Home"); press("ArrowRight"); press("l"); seen.push(place());
      document.querySelector("#last").click(); seen.push(place());
      document.querySelector("li[data-event='33']").click(); seen.push(place());
      press("t"); seen.push(document.documentElement.dataset.theme);
      document.querySelector("#play").click();
      setTimeout(() => { seen.push(place(), opening, element("#opening").hidden); document.title = seen.join("|"); }, 2000);
      """
    let document = try Browser.document(of: WebPageExport.text(of: run), after: script)
    let title = try #require(document.range(of: "<title>")).upperBound
    let seen = document[title...].prefix { $0 != "<" }.split(separator: "|").map(String.init)
    try #require(seen.count == 8, "\(seen)")
    #expect(seen[0].hasPrefix("event \(elected) of \(run.eventCount)") && seen[0].contains("S1 leader"), "an empty cluster says nothing")
    #expect(seen[6].contains("opens at event \(elected).") && seen[6].contains("goes to the start") && seen[7] == "true")
    #expect(seen[1].hasPrefix("event 2 of"))
    #expect(seen[2].hasPrefix("event \(run.eventCount) of") && seen[2].contains("S5 leader, term 2"))
    // The leader has committed on the fast track what the others hold self-approved.
    #expect(seen[3].hasPrefix("event 33 of") && seen[3].contains("x1 !") && seen[3].contains("S1 leader, term 1"))
    #expect(seen[4] == "dark" || seen[4] == "light")
    #expect(seen[5].hasPrefix("event 35 of"), "it plays: two events in two seconds")
  }

  @Test(
    "A lesson asks, plays what answers the question, and says which answer was right",
    .enabled(if: Browser.path != nil, Comment(rawValue: Browser.skipReason)))
  func lesson() throws {
    let source = try #require(BuiltInLesson.named("the-fast-track"))
    let lesson = try LessonPlayback(Lesson.parse(source.text, file: source.name), file: source.name)
    let asking = try #require(lesson.stops.firstIndex { $0.question != nil })
    let wrong = try #require(lesson.stops[asking].question?.options.firstIndex { !$0.isRight })
    let script = """
      const press = (key) => document.dispatchEvent(new KeyboardEvent("keydown", { key }));
      const seen = [element("aside").textContent];
      readAt(\(asking), true);
      press("\(Array("abcdef")[wrong])");
      setTimeout(() => {
        seen.push(element("aside").textContent);
        press("ArrowLeft"); seen.push(element("aside").textContent);
        press("Enter"); seen.push(element("#place").textContent);
        document.title = seen.join("|");
      }, 3000);
      """
    let document = try Browser.document(of: WebPageExport.text(of: lesson), after: script)
    let title = try #require(document.range(of: "<title>")).upperBound
    let seen = document[title...].prefix { $0 != "<" }.split(separator: "|").map(String.init)
    try #require(seen.count == 4, "\(seen)")
    let options = try #require(lesson.stops[asking].question?.options)
    #expect(seen[0].contains(try #require(lesson.stops[0].paragraphs.first?.text)) && seen[0].contains("Go on"))
    #expect(seen[1].contains("\(options[wrong].text) ✗") && options.filter(\.isRight).allSatisfy { seen[1].contains("\($0.text) ✓") })
    #expect(seen[1].contains(lesson.stops[asking + 1].paragraphs[0].text))
    #expect(seen[2].contains("Back to the lesson") && seen[3].hasPrefix("event \(lesson.stops[asking + 1].event) of"))
  }
}
