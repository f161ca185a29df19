import Races
import Raft
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

@testable import Presentation

@Suite("A column of the race is a delay") struct RaceRulerTests {
  private static let modes = ["fast", "tuned", "recommended", "direct"]

  /// One lane, as its cells show it.
  private struct Lane {
    let statedDelays: Int
    /// For each column of the ruler, the nodes at which an arrow arrives, and the first word of the label.
    var columns: [(kind: String, senders: Set<NodeID>, receivers: Set<NodeID>)] = []
    var acksAmongVotes: [(kind: String, senders: Set<NodeID>, receivers: Set<NodeID>)] = []
  }

  @Test(arguments: [3, 5, 7], [false, true]) func loneRequestsAndCollisions(nodes: Int, collides: Bool) throws {
    var laneCount = 0
    for seed in Seeds.range(usual: 40, sample: 4) {
      let settings = try ScenarioSettings.parse("cluster nodes=\(nodes) seed=\(seed) \(Self.modes[Int(seed % 4)])", rules: .current)
      let driver = ScreenDriver(ClusterScreen(run: Start(newCluster: settings).run))
      let proposer = 1 + Int(seed / 4) % nodes
      driver.command(collides ? "contend \(2 + Int(seed / 4) % (nodes - 2)) x \(nodes) y" : "propose \(proposer) x")
      driver.command("wait 2s")
      driver.type("FL")
      let race = try #require(driver.application.race?.race)
      for size in [Size(width: 100, height: 30), Size(width: 200, height: 55)] {
        let buffer = driver.application.frame(size: size, glyphs: .unicode)
        let screen: Comment = "seed \(seed)\n\(buffer.picture())"
        let rows = (0..<size.height).map { buffer.row($0).map(\.character) }
        let ruler = try #require(rows.first { String($0).contains("│delay 1") }, screen)
        let marks = ruler.indices.filter { ruler[$0] == "│" }
        let widths = Set(zip(marks, marks.dropFirst()).map { $1 - $0 })
        #expect(widths.count == 1, screen)
        #expect(String(ruler).matches(of: /\d+/).map { Int($0.0) } == marks.indices.map { $0 + 1 }, screen)

        let lanes = lanes(in: rows, marks: marks + [size.width], of: race.fast)
        try #require(lanes.count == 2, screen)
        #expect(lanes.map(\.statedDelays).max() == marks.count, screen)
        for (lane, run) in zip(lanes, [race.fast, race.classic]) {
          laneCount += 1
          #expect(lane.columns.map { !$0.receivers.isEmpty } == marks.indices.map { $0 < lane.statedDelays }, screen)
          #expect((lane.columns + lane.acksAmongVotes).allSatisfy { wereSent($0, in: run) }, screen)
        }
      }
    }
    #expect(laneCount > 0)
  }

  private func lanes(in rows: [[Character]], marks: [Int], of fast: Run) -> [Lane] {
    let titles = rows.indices.filter { rows[$0][0] == "─" }
    return zip(titles, titles.dropFirst() + [rows.count]).compactMap { top, end in
      // Across a timer, the title has no count.
      let value = String(rows[top]).firstMatch(of: /─ (?:Fast|Your|Recommended)[^:]*: (\w)/).map { String($0.1) }
      let recorded = fast.cluster.requestHistory.records.last { $0.value.tag == value }?.answer?.path.count
      guard let count = String(rows[top]).firstMatch(of: /answered after (\d+)/).flatMap({ Int($0.1) }) ?? recorded else { return nil }
      var lane = Lane(statedDelays: count)
      for (left, right) in zip(marks, marks.dropFirst()) {
        var senders: Set<NodeID> = []
        var receivers: Set<NodeID> = []
        var ackers: Set<NodeID> = []
        for row in rows[top..<end] {
          guard let node = String(row.prefix(3)).wholeMatch(of: /.S(\d)/).flatMap({ NodeID($0.1) }) else { continue }
          if String(row[left..<right]).contains("ack─") {
            ackers.insert(node)
          } else if row[left..<right].contains(where: "╮┤╯".contains) {
            senders.insert(node)
          }
          if row[left..<right].contains("▶") { receivers.insert(node) }
        }
        lane.columns.append((String(rows[top + 1][left + 1..<right].prefix(while: \.isLetter)), senders, receivers))
        if !ackers.isEmpty { lane.acksAmongVotes.append(("ack", ackers, receivers)) }
      }
      return lane
    }
  }

  private func wereSent(_ column: (kind: String, senders: Set<NodeID>, receivers: Set<NodeID>), in run: Run) -> Bool {
    let kinds: [String: MessageKind] = [
      "propose": .fastProposal, "vote": .fastVote, "forward": .propose, "append": .append, "ack": .appendResponse,
    ]
    var delivered: [Message] = []
    for case .delivered(let item) in run.records(1...run.cursor).flatMap(\.facts) where item.message.kind == kinds[column.kind] {
      delivered.append(item.message)
    }
    let drawn = delivered.filter { column.senders.contains($0.from) && column.receivers.contains($0.to) }
    return Set(drawn.map(\.from)) == column.senders && Set(drawn.map(\.to)) == column.receivers
  }
}
