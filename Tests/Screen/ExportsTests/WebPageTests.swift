import ClusterView
import ClusterViewBuilder
import Explanations
import Exports
import Foundation
import Narration
import Raft
import RandomSchedules
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

@testable import Pictures

extension Trait where Self == ConditionTrait {
  fileprivate static var needsBrowser: Self { .enabled(if: Browser.path != nil, Comment(rawValue: Browser.skipReason)) }
}

@Suite("Web pages", .ownThread) struct WebPageTests {
  private func scenario(_ name: String) throws -> Run {
    var runner = ScenarioRunner(scenario: try #require(BuiltInScenario.named(name)).scenario(), file: name)
    runner.runToEnd()
    return runner.run
  }

  private func elected(then commands: [String], nodeCount: Int = 3) throws -> Run {
    var run = Run(settings: ClusterSettings(nodeCount: nodeCount))
    for line in ["campaign 1", "settle"] + commands { try run.perform(line: line) }
    return run
  }

  private func data(of page: String) throws -> [String: Any] {
    let json = try #require(page.components(separatedBy: "type=\"application/json\">").last?.components(separatedBy: "</script>").first)
    return try #require(JSONSerialization.jsonObject(with: Data(json.utf8)) as? [String: Any])
  }

  @Test(
    "Every event shows the terminal's roles, headline and messages in flight",
    arguments: Sample.last(1, of: ["partition", "contention", "break-m16"]))
  func views(name: String) throws {
    var run = try scenario(name)
    let data = try data(of: WebPageExport.text(of: run))
    let events = try #require(data["events"] as? [[String: Any]])
    let parts = try #require(data["parts"] as? [Any])
    func resolved(_ positions: Any?) -> [Any] { (positions as? [Int] ?? []).map { parts[$0] } }
    func objects(_ positions: Any?) -> [[String: Any]] { resolved(positions).compactMap { $0 as? [String: Any] } }
    #expect(events.count == run.eventCount + 1)
    var shown: [String: Any] = [:]
    for (number, event) in events.enumerated() {
      run.seek(to: number)
      shown.merge(try #require(event["view"] as? [String: Any])) { $1 }
      let view = run.clusterView()
      #expect(objects(shown["nodes"]).map { $0["role"] as? String } == view.nodes.map(\.role.rawValue))
      let headline = try #require(shown["headline"] as? Int)
      if let lead = run.latestNews?.lead.sentence { #expect((parts[headline] as? [String])?[1] == lead) }
      let statuses = objects(shown["rows"]).flatMap { $0["ends"] as? [[Any]] ?? [] }.map { $0[1] as? String }
      #expect(statuses.count { !["received", "lost", "waited"].contains($0) } == view.messages.count, "event \(number)")
    }
  }

  @Test("A broadcast names all its receivers until its row scrolls away", arguments: Sample.take(1, of: [3, 5])) func wholeRows(
    nodeCount: Int
  ) throws {
    let commands = (1...3).flatMap { ["propose 1 v\($0)", "settle", "propose 2 w\($0)", "settle"] }
    var run = try elected(then: commands, nodeCount: nodeCount)
    let parts = try data(of: WebPageExport.text(of: run))["parts"] as? [Any] ?? []
    let shown = parts.compactMap { $0 as? [String: Any] }.filter { $0["reply"] as? Bool == false }
      .map { row in ["route", "text", "detail"].compactMap { row[$0] as? String } }
    // A row grows while its messages are being sent, so compare with every row that the whole history ever has.
    var (history, whole) = (MessageHistory(), Set<[String]>())
    run.seek(to: 0)
    while !run.isAtHead {
      run.stepForward()
      history.extend(from: run.cursor, in: run)
      let view = run.clusterView(indexes: 1...1, history: history, tallyCount: 0)
      whole.formUnion(view.sequence.compactMap(\.group).map { [$0.route(in: view), $0.content.summary, $0.content.detail] })
    }
    #expect(shown.count > 12 && Set(shown).subtracting(whole) == [])
  }

  /// Checks the log history stored in the web page against complete logs rebuilt from the run at every event.
  private func expectWholeLogs(of run: Run, checksRivals: Bool) throws {
    let data = try data(of: WebPageExport.text(of: run))
    let logs = try #require(data["logs"] as? [[[Any]]])
    let cells = try #require(data["cells"] as? [[String: Any]]).map { cell -> String in
      ["text", "detail", "shape", "meaning", checksRivals ? "ink" : ""].map { cell[$0] as? String ?? "" }.joined(separator: " ")
    }
    var run = run
    run.seek(to: 0)
    for event in 1...run.eventCount {
      run.stepForward()
      let view = run.clusterView(history: checksRivals ? nil : MessageHistory())
      for (offset, column) in view.columns.enumerated() {
        let version = try #require(logs[offset].last { $0[0] as? Int ?? 0 <= event }, "event \(event), index \(column.index)")
        let expected = view.nodes.map { node -> String in
          let cell = node.cells[offset]
          let box = cell.sceneCell(EntrySpelling(label: cell.value), isClassic: view.fastTrack == .unsupported)
          return [box.text, box.detail, box.look.shape.rawValue, box.meaning, checksRivals ? box.look.ink.rawValue : ""].joined(
            separator: " ")
        }
        try #require((version[3] as? [Int])?.map { cells[$0] } == expected, "event \(event), index \(column.index)")
        #expect((version[1] is String) == (column.track != nil) && version[2] as? Int == column.delays)
      }
    }
  }

  @Test(
    "The page has every index of every log at every event",
    arguments: Sample.last(1, of: ["partition", "contention", "late-joiner", "break-m16"]))
  func wholeLogs(name: String) throws { try expectWholeLogs(of: scenario(name), checksRivals: true) }

  @Test(
    "The logs stay complete under random faults",
    arguments: 1...Seeds.count(usual: 6, sample: 1))
  func wholeLogsUnderFaults(seed: UInt64) throws {
    var schedule = RandomSchedule(seed: seed, fastPath: seed % 4 > 0)
    schedule.run(eventCount: Sample.size(100, full: 400))
    var run = Run(settings: schedule.cluster.settings)
    for input in schedule.inputs.prefix(600) { run.apply(input) }
    try expectWholeLogs(of: run, checksRivals: false)
  }

  @Test("The logs can be paged back to early indexes, and a page that skips events says which one is drawn", .fullRunOnly, .needsBrowser)
  func longRun()
    throws
  {
    let run = try elected(then: (0..<30).map { "propose 1 v\($0)" } + ["settle", "tick 140"])
    let script = """
      const seen = [text("#logs-range"), text("[data-node=S1]")];
      element("#logs-range button").click();
      seen.push(text("#logs-range"), text("[data-node=S1]"));
      go(data.events.findLastIndex((event, number) => event.view.event !== number));
      seen.push(current, text("#place"), text("#headline"));
      report(seen);
      """
    let seen = try Browser.report(from: WebPageExport.text(of: run), script: script)
    #expect(seen[0].hasPrefix("indexes 24–31 of 31") && seen[1].contains("v29") && !seen[1].contains("v0"))
    #expect(seen[2].hasPrefix("indexes 1–8 of 31") && seen[3].contains("v0") && !seen[3].contains("v29"))
    #expect(seen[5].hasPrefix("event \(seen[4]) of") && seen[6].contains("not every event is drawn. The pictures show event"))
  }

  /// Its page opens at the end.
  private func longRun(requestCount: Int) throws -> Run {
    try elected(then: ["propose 2 early", "settle", "crash 3", "wait 20s", "restart 3", "load \(requestCount)", "wait 100s"])
  }

  @Test("A long run's page has its milestones, and every event near the one at which it opens")
  func milestonesOnly() throws {
    var run = try longRun(requestCount: 3)
    let data = try data(of: WebPageExport.text(of: run))
    let events = try #require(data["events"] as? [[String: Any]])
    let parts = try #require(data["parts"] as? [Any])
    let numbers = events.map { $0["number"] as? Int ?? 0 }
    #expect(numbers == Set([0] + run.milestones.map(\.event) + Array(run.eventCount - 500...run.eventCount)).sorted())
    var shown: [String: Any] = [:]
    for (number, event) in zip(numbers, events).prefix(30) {
      run.seek(to: number)
      shown.merge(try #require(event["view"] as? [String: Any])) { $1 }
      let roles = (shown["nodes"] as? [Int] ?? []).map { (parts[$0] as? [String: Any])?["role"] as? String }
      #expect(roles == run.clusterView().nodes.map(\.role.rawValue))
    }
  }

  @Test("A long run's page names its events by their numbers", .fullRunOnly, .needsBrowser) func milestonesInBrowser() throws {
    let run = try longRun(requestCount: 3)
    let crash = try #require(run.milestones.first { $0.kind == .fault }).event
    let script = """
      const seen = [text("#place"), text("#coverage")];
      go(eventNumbered(\(crash)));
      seen.push(text("#place"), text("#logs"), text("#headline"));
      report(seen);
      """
    let seen = try Browser.report(from: WebPageExport.text(of: run), script: script)
    #expect(seen[0] == "event \(run.eventCount) of \(run.eventCount)" && seen[1].contains("from \(run.eventCount - 500) to"))
    #expect(seen[2].hasPrefix("event \(crash) of") && seen[3].contains("early") && !seen[3].contains("v1") && seen[4].contains("S3"))
  }

  @Test("The page has the colours of the built-in themes", arguments: ["dark", "light"]) func colours(theme: String) throws {
    let root = SourceTree.root
    let lines = try String(contentsOf: root.appending(path: "themes/\(theme).toml"), encoding: .utf8).split(separator: "\n")
    let page = WebPageExport.text(of: Run(settings: ClusterSettings()))
    let rules = try #require(page.components(separatedBy: "color-scheme: \(theme);").last).prefix { $0 != "}" }
    for name in SemanticColor.allCases.filter({ $0 != .text }).map(\.rawValue) + ["bar"] + (3...8).map({ "term-\($0)" }) {
      let line = try #require(lines.first { $0.hasPrefix("\(name) = { true") })
      #expect(rules.contains("--\(name): \(line.split(separator: "\"")[1]);"), "\(name)")
    }
  }

  @Test("Limiting a view's tallies changes neither the first tallies nor the number of undecided ones") func limitedTallies() throws {
    var run = try elected(then: (0..<12).map { "propose 2 v\($0)" } + ["settle"])
    var mostSkipped = 0
    for event in stride(from: 1, through: run.eventCount, by: 7) {
      run.seek(to: event)
      let (whole, limited) = (run.clusterView(indexes: 1...1).tallies, run.clusterView(indexes: 1...1, tallyCount: 6).tallies)
      #expect(limited.prefix(6) == whole.prefix(6), "event \(event)")
      #expect(limited.count { $0.outcome == .open } == whole.count { $0.outcome == .open }, "event \(event)")
      mostSkipped = max(mostSkipped, limited.count(where: \.options.isEmpty))
    }
    #expect(mostSkipped > 0)
  }

  @Test("The page opens at the cursor") func opening() throws {
    var run = try scenario("fast-commit")
    for event in [run.eventCount, 7] {
      run.seek(to: event)
      #expect(try data(of: WebPageExport.text(of: run))["start"] as? Int == event)
    }
  }

  @Test("The size per event does not grow with the log", .fullRunOnly) func size() throws {
    let runs = try [30, 60].map { count in try elected(then: (0..<count).flatMap { ["propose 2 v\($0)", "settle"] }) }
    let empty = WebPageExport.text(of: try elected(then: [])).utf8.count
    let perEvent = runs.map { (WebPageExport.text(of: $0).utf8.count - empty) / $0.eventCount }
    #expect(perEvent[1] < 1200 && perEvent[1] < perEvent[0] * 115 / 100, "\(perEvent)")
  }

  @Test("A value or a title creates no element, and the policy blocks other scripts", .needsBrowser) func textIsEscaped() throws {
    let value = "\u{600}</script><b id=marker>x</b><!--<script>"
    let title = "\u{600}</title>{{data}} {{script}} <\u{338}"
    var run = try elected(then: [])
    run.apply(.propose(node: 2, value: value))
    let page = WebPageExport.text(of: run, title: title).replacing("</head>", with: "<script>window.injected = true</script></head>")
    let script = #"report([document.querySelector("b#marker"), window.injected, text("h1"), text("li[aria-current]")]);"#
    let seen = try Browser.report(from: page, script: script)
    #expect(seen.prefix(3) == ["null", "undefined", title])
    #expect(Data(seen[3].utf8).range(of: Data(value.utf8)) != nil)
  }

  @Test("Keys, buttons and clicks step through the run", .fullRunOnly, .needsBrowser) func controls() throws {
    var run = try scenario("fast-commit")
    run.seek(to: 0)
    let election = try #require(run.milestones.first { $0.kind == .election }?.event)
    let commit = try #require(run.milestones.first { $0.kind == .commitFast }?.event)
    let script = """
      const seen = [text("#place")];
      press("Home"); press("ArrowRight"); press("l"); seen.push(text("#place"));
      for (let event = 0; event <= lastEvent; event++) go(event);
      element("li[data-event='\(commit)']").click();
      seen.push(text("#headline"), text("[data-node=S1]"), text("[data-node=S2]"), text("#votes"), text("#diagram"));
      element("#play").click();
      setTimeout(() => seen.push(element("#cluster").innerHTML), 1000);
      setTimeout(() => report([...seen, element("#cluster").innerHTML, text("#place")]), 1200);
      """
    let seen = try Browser.report(from: WebPageExport.text(of: run), script: script)
    #expect(seen[0] == "event \(election) of \(run.eventCount)" && seen[1].hasPrefix("event 2 of"))
    #expect(seen[2].hasPrefix("S1 commits ‘x’ on the fast track after 2 delays."))
    #expect(seen[3].hasSuffix("x t1 ✓") && seen[4].hasSuffix("✓x"))
    #expect(seen[5].contains("enough equal votes to commit fast ✓") && seen[6].contains("S3→all propose x, index 2"))
    // Playing has gone on from the commit, and the tokens move.
    #expect(seen[7] != seen[8] && Int(seen[9].split(separator: " ")[1]) ?? 0 > commit)
  }
}
