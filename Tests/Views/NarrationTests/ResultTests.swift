import ClusterView
import ClusterViewBuilder
import Narration
import Runs
import Simulation
import Testing

@Suite("What became of a request") struct ResultTests {
  private func run(_ cluster: String, _ commands: String) throws -> Run {
    var run = Run(settings: try ScenarioSettings.parse("cluster seed=7 drop-when-down " + cluster, rules: .current))
    for line in ("campaign 1; settle; " + commands).split(separator: "; ") { _ = try run.perform(line: String(line)) }
    return run
  }

  @Test(arguments: [
    ("fast", "propose 2 x; settle", "x at S2: FAST, committed after 2 delays, answered after 3; 4 of 5 votes were enough"),
    ("classic", "propose 2 x; settle", "x at S2: classic, committed after 3 delays, answered after 4; it went through the leader"),
    ("fast", "propose 1 x; settle", "x at S1: classic, committed after 2 delays, answered after 2; it was proposed at the leader"),
    ("fast direct", "propose 2 x; settle", "x at S2: direct, committed after 2 delays, answered after 2; S2 counted the "),
    ("fast slow-disks", "propose 2 x; settle", "x at S2: FAST, committed after 2 delays, answered after 3;"),
    (
      "fast", "crash 4; crash 5; propose 2 x; settle",
      "x at S2: fell back, committed after 4 delays, answered after 5; fast needs 4 votes; S4 and S5 were down"
    ),
    ("fast", "contend 2 y 4 x; settle", "y at S2: retried; it lost index 2"),
    ("fast", "propose 2 x; crash 1; settle", "x at S2: recovered; it waited 1.3 s for an election"),
    ("classic", "propose 2 x; drop all", "x at S2: lost, never answered; it never reached S1"),
    ("fast", "crash 3; crash 4; crash 5; propose 2 x; step 9", "x at S2: waiting; "),
    ("fast", "read 2 k; settle", "read k at S2: read, answered after 4 delays; the key has no value"),
    ("fast", "read 2 k; crash 2", "read k at S2: lost, never answered; S2 crashed with it"),
  ])
  func firstRow(cluster: String, commands: String, start: String) throws {
    let text = try #require(try run(cluster, commands).results(0..<1).first).text
    #expect(text.hasPrefix(start))
  }

  @Test("A waiting proposal does not take the colour of an earlier value's messages") func firstDelayIsItsOwn() throws {
    let run = try run("fast", "propose 2 x; deliver all; deliver all; propose 2 y; deliver all")
    let result = try #require(run.results(1..<2).first)
    #expect(result.steps.map(\.purpose) == [.fastTrack])
  }

  @Test("A sole voter commits at a tick, without any message") func commitAtTick() throws {
    let run = try run("nodes=1", "crash 1 after-write; propose 1 x; settle; restart 1; tick 30")
    #expect(try #require(run.results(0..<1).first).committedAfter == 0)
  }

  @Test("A client is at its node from the request until the next one") func clients() throws {
    func clients(_ commands: String) throws -> [ClientView?] { try run("fast", commands).clusterView().nodes.map(\.client) }
    #expect(try clients("propose 2 x") == [nil, ClientView(label: "x", state: .waiting), nil, nil, nil])
    #expect(try clients("propose 2 x; settle")[1] == ClientView(label: "x", state: .answered))
    #expect(try clients("propose 2 x; settle; propose 3 y") == [nil, nil, ClientView(label: "y", state: .waiting), nil, nil])
  }

  @Test("The tally says when a fast quorum is out of reach, and ends with its leader") func tally() throws {
    #expect(try run("fast", "crash 4; crash 5; propose 2 x; step 2").clusterView().tallies.first?.obstacle == "fast needs 4; 3 are up")
    #expect(try run("fast", "propose 2 x; step 5; crash 1").clusterView().tallies.allSatisfy { $0.outcome != .open })
  }

  @Test("A value is announced as committed once", arguments: ["fast", "fast direct", "fast tuned", "classic"])
  func announcements(cluster: String) throws {
    var run = try run(cluster, "propose 2 x; settle; crash 4; crash 5; propose 3 y; settle")
    var leads: [String] = []
    for event in 1...run.eventCount {
      run.seek(to: event)
      leads.append(run.latestNews?.lead.sentence ?? "")
    }
    #expect(leads.count { $0.contains("commits ‘x’") } == 1)
    #expect(leads.count { $0.contains("commits ‘y’") } == 1)
  }
}
