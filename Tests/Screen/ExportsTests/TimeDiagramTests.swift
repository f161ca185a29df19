import ClusterView
import Exports
import Raft
import Runs
import Simulation
import Testing

@Suite("The message diagram to scale in time") struct TimeDiagramTests {
  private func run(_ commands: [String]) throws -> (run: Run, first: Int) {
    var run = Run(settings: ClusterSettings(nodeCount: 5, seed: 7))
    for line in ["campaign 1", "settle"] { try run.perform(line: line) }
    let first = run.cursor + 1
    for line in commands { try run.perform(line: line) }
    return (run, first)
  }

  @Test func eachArrowJoinsItsNodesAndIsAsTallAsItsMessageTook() throws {
    let (run, first) = try run(["propose 3 x", "settle"])
    let diagram = TimeDiagram(run, from: first, names: .etcd)
    #expect(diagram.arrows.count >= 12 && diagram.axis.points.allSatisfy { !$0.followsBreak })
    let (start, end) = (try #require(diagram.axis.points.first), try #require(diagram.axis.points.last))
    let scale = Double(end.y - start.y) / Double(end.time - start.time)
    for arrow in diagram.arrows {
      let record = try #require(arrow.endedIn.flatMap(run.record))
      guard case .delivered(let item)? = record.facts.first else {
        Issue.record("event \(record.number) is no delivery")
        continue
      }
      #expect(diagram.lanes.first { $0.x == arrow.x1 }?.name == nodeName(item.sender))
      #expect(diagram.lanes.first { $0.x == arrow.x2 }?.name == nodeName(item.message.to))
      #expect(abs(Double(arrow.y2 - arrow.y1) - Double(record.time - item.sentAt) * scale) < 3)
    }
    #expect(diagram.labels.contains { $0.route == "S3→all" && $0.text == "propose x, index 2" && $0.delay == "delay 1" })
    #expect(diagram.captions.contains { $0.text == "vote x" && $0.ink == .selfApproved })
  }

  @Test func pausesAreShortenedAndLabelsNeverOverlap() throws {
    let burst = (0..<8).map { "propose 2 v\($0)" }
    let (run, first) = try run(["propose 3 x", "settle", "tick 30", "settle", "crash 5"] + burst + ["settle"])
    let diagram = TimeDiagram(run, from: first, names: .etcd)
    let pause = try #require(zip(diagram.axis.points, diagram.axis.points.dropFirst()).first { $1.time - $0.time > 200_000 })
    #expect(pause.1.followsBreak && pause.1.y - pause.0.y < 100)
    #expect(zip(diagram.labels, diagram.labels.dropFirst()).allSatisfy { $1.textY - $0.textY >= 16 })
    #expect(diagram.labels.allSatisfy { $0.textY < diagram.axis.height })
    #expect(diagram.outages.map(\.x) == [diagram.lanes[4].x])
    #expect(
      diagram.arrows.contains { $0.status != .received }
        && diagram.arrows.allSatisfy { $0.status == .received || $0.x2 != diagram.lanes[4].x })
  }

  @Test func aRunWithoutEventsHasOnlyLanes() {
    let diagram = TimeDiagram(Run(settings: ClusterSettings(nodeCount: 3)), from: 1, names: .etcd)
    #expect(diagram.lanes.count == 3 && diagram.arrows.isEmpty && diagram.labels.isEmpty)
  }
}
