import ClusterView
import ClusterViewBuilder
import Raft
import Runs
import Simulation
import Testing

@testable import Explanations

extension Run {
  var tallies: [VoteTally] { clusterView(indexes: 1...1, history: MessageHistory()).tallies }
}

extension VoteTally {
  /// The last number in the title: an index or a term.
  var number: UInt64 { title.split { !$0.isNumber }.last.flatMap { UInt64($0) } ?? 0 }
}

extension VoteTally.Option {
  func voters(_ wanted: VoteTally.Mark...) -> Set<NodeID> { Set(marks.filter { wanted.contains($0.value) }.keys) }
}

@Suite("The view model") struct ViewTests {
  private func run(_ lines: [String], settings: ClusterSettings = ClusterSettings(seed: 7)) throws -> Run {
    var run = Run(settings: settings)
    for line in lines { try run.perform(line: line) }
    return run
  }

  private func fields(_ run: Run, _ node: NodeID) -> [InspectorSection.Row] {
    run.nodeTable(after: run.cursor).rows(since: NodeTable()).map { .field($0.name, $0.cells[Int(node) - 1].new) }
  }

  @Test("An empty run has an empty view") func start() {
    let view = Run(settings: ClusterSettings()).clusterView()
    #expect(view.columns.isEmpty && view.nodes.count == 5)
    #expect(view.nodes.allSatisfy { $0.cells.isEmpty && $0.role == .follower })
    #expect(view.fastTrack == .closed(reason: nil))
  }

  @Test("Cells distinguish approval, commits and recent changes") func cells() throws {
    let run = try run([
      "campaign 1", "settle", "contend 2 a 3 b", "deliver 2>1 MsgFastProp", "deliver 3>5 MsgFastProp", "deliver 2>4 MsgFastProp",
    ])
    let nodes = run.clusterView().nodes
    #expect(nodes[0].cells.map(\.value) == ["no-op", "a"] && nodes[0].cells.map(\.state) == [.committed, .selfApproved])
    #expect(nodes[4].cells[1].value == "b")
    #expect(fields(run, 4).contains(.field("self-approved", "a at 2")))
  }

  @Test("After a fast commit, only the leader shows a fast commit index above its classic one") func twoCommitIndexes() throws {
    let run = try run(["campaign 1", "settle", "propose 3 a", "deliver all MsgFastProp", "deliver all MsgFastVote"])
    #expect(fields(run, 1).contains(.field("commit index", "1")))
    #expect(fields(run, 1).contains(.field("fast commit", "2")))
    #expect(fields(run, 1).contains(.field("applied", "2")))
    let view = run.clusterView()
    #expect(view.nodes.map { $0.cells[1].state == .committed } == [true, false, false, false, false])
    #expect(view.columns.map(\.track) == [.classic, .fast] && view.columns.last?.delays == 2)
  }

  @Test("A tally shows votes, thresholds, votes in flight and silent nodes") func tally() throws {
    let run = try run([
      "campaign 1", "settle", "crash 4", "contend 2 e 3 f", "deliver 2>1 MsgFastProp", "deliver 3>5 MsgFastProp", "deliver 2>1 MsgFastVote",
    ])
    let tally = try #require(run.tallies.first { $0.title == "index 2" })
    #expect(tally.thresholds.map(\.count) == [2, 2] && tally.thresholds.map(\.needed) == [3, 4])
    #expect(tally.options.map(\.label) == ["e", "f"])
    #expect(tally.options[0].marks == [1: .own, 2: .counted, 3: .missing, 4: .unreachable, 5: .missing])
    #expect(tally.options[1].marks == [1: .missing, 2: .missing, 3: .inFlight, 4: .unreachable, 5: .inFlight])
  }

  @Test("Tallies equal the leader's own records after every event of a contended run") func talliesEqualTheCores() throws {
    var run = try run(["campaign 1", "settle", "contend 2 a 3 b 4 c", "contend 5 d 1 e"])
    var comparedCount = 0
    for _ in 0..<150 {
      run.stepForward()
      let tallies = run.tallies.filter { $0.purpose == .fastTrack && $0.outcome == .open }
      for own in run.cluster.leaderNode?.raft?.fastStatus.tallies ?? [] where run.cluster.commits[own.index] == nil {
        let shown = try #require(tallies.first { $0.number == own.index })
        #expect(Set(shown.options.map { $0.voters(.own, .counted) } + [[]]) == Set(own.candidates.map { Set($0.voters) } + [[]]))
        // The threshold for choosing is dropped once the leader has chosen without it.
        let isLeadersOwn = run.cluster.leaderNode?.raft?.replica.log.entry(at: own.index)?.content.node == 1
        let isChoosing = !isLeadersOwn && (own.decided == nil || own.voteCount >= own.classicQuorum)
        let choosing = shown.thresholds.filter { $0.effect == "choose a value" }.map { [$0.count, $0.needed] }
        #expect(choosing == (isChoosing ? [[own.voteCount, own.classicQuorum]] : []))
        #expect(shown.thresholds.allSatisfy { $0.effect != "commit fast" || $0.needed == own.fastQuorum })
        comparedCount += 1
      }
    }
    #expect(comparedCount > 10)
  }

  @Test("A message in flight has its contents and its status") func flow() throws {
    let run = try run(["campaign 1", "settle", "propose 3 e", "crash 4"])
    let lost = try #require(run.messagesInFlight.first { $0.message.to == 4 }.flatMap { run.details(ofMessage: $0.number) })
    #expect(lost.statusText == "S4 is down")
    #expect(lost.item.shownDelay(hasSlowDisks: false) == 1)
    #expect(lost.text == "‘e’ at index 2")
    #expect(run.linkView.downNodes == [4])
  }

  @Test("A window of the matrix is clipped to the existing entries") func window() throws {
    var run = try run(["campaign 1", "settle"])
    for number in 0..<20 { try run.perform(line: "propose 1 v\(number)") }
    try run.perform(line: "settle")
    let view = run.clusterView(indexes: 10...100)
    #expect(view.columns.map(\.index) == Array(10...21) && view.lastIndex == 21)
    #expect(view.nodes.allSatisfy { $0.cells.count == 12 })
    #expect(run.clusterView(indexes: 50...60).columns.map(\.index) == [21])
  }

  @Test("The view shows a crashed node's disk, cut links, members and reads") func rest() throws {
    let run = try run(["campaign 1", "settle", "put 3 k v", "settle", "crash 5", "cut 3>4", "isolate 2", "read 1 k"])
    let (crashed, links, members) = (run.clusterView().nodes[4], run.linkView, run.membership)
    #expect(crashed.role == .crashed && crashed.timer == nil && crashed.cells[1].value == "k=v")
    #expect(fields(run, 5).contains(.field("applied", "2")) && fields(run, 5).contains(.field("store", "k=v")))
    #expect(links.isCut(from: 3, to: 4) && !links.isCut(from: 4, to: 3) && links.cutLinks.count == 9)
    #expect(members.voters == [1, 2, 3, 4, 5] && members.fastQuorum == 4 && members.classicQuorum == 3)
    #expect(run.tallies.contains { $0.title == "read" && $0.outcome == .open })
  }

  @Test("Completion offers verbs, then their arguments") func suggestions() throws {
    let run = try run(["campaign 1", "settle", "propose 3 a"])
    #expect(run.suggestions(for: "cr").map(\.text) == ["crash "])
    #expect(run.suggestions(for: "").count == Verbs.all.count)
    #expect(
      run.suggestions(for: "crash ").map(\.text) == ["crash 1", "crash 2", "crash 3", "crash 4", "crash 5", "crash leader", "crash all"])
    #expect(run.suggestions(for: "crash le").map(\.text) == ["crash leader"])
    #expect(run.suggestions(for: "propose 2 ").map(\.text) == ["propose 2 x"])
    // The completions are each message's number, `all`, and the kinds in flight.
    let deliveries = run.suggestions(for: "deliver ").map(\.text)
    #expect(deliveries.count == run.cluster.network.messages.count + 1 + Set(run.cluster.network.messages.map(\.message.kind)).count)
    #expect(deliveries.contains("deliver all") && deliveries.contains("deliver \(run.cluster.network.messages[0].message.kind)"))
    #expect(run.suggestions(for: "fast o").map(\.text) == ["fast on", "fast off"])
    #expect(run.suggestions(for: "nonsense ").isEmpty)
    #expect(run.suggestedValue == "x")
  }
}
