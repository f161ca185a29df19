import Presentation
import Raft
import Runs
import Simulation
import TerminalUI
import TestRuns
import TestSupport
import Testing

@Suite("The board's messages can be read back") struct BoardReadBackTests {
  private static let sizes = [Size(width: 80, height: 24), Size(width: 120, height: 36), Size(width: 180, height: 50)]
  private static let statesPerRun = 10
  private static let seedsWithCrowdedNoteLine: [UInt64] = [66, 92019]

  @Test("every drawn message exists, and every other one in flight is counted") func randomStates() throws {
    var fates: Set<String> = []
    for seed in Array(Seeds.range(usual: 200, sample: 1)) + Sample.take(1, of: Self.seedsWithCrowdedNoteLine) {
      let nodeCount = 1 + Int(seed % 9)
      let track = ["fast", "classic", "direct", "fast prevote"][Int(seed % 4)]
      var run = Run(settings: try ScenarioSettings.parse("cluster nodes=\(nodeCount) seed=\(seed) \(track)", rules: .current))
      for line in ["campaign 1", "settle"] { _ = try run.perform(line: line) }
      var inputs = RandomInputs(seed: seed)
      for state in 0..<Self.statesPerRun {
        if state == 4 && nodeCount > 2 && seed % 5 < 2 { _ = try run.perform(line: "isolate \(1 + seed % 3)") }
        if state % 4 == 1, let message = run.cluster.network.messages.last { run.apply(.hold(message.number)) }
        for _ in 0..<3 + nodeCount { run.apply(inputs.next(run.cluster)) }
        var screen = ClusterScreen(run: run)
        let existing = messages(in: run)
        for size in Self.sizes {
          let buffer = screen.frame(size: size, glyphs: .unicode)
          do {
            fates.formUnion(try check(BoardReader(buffer), against: existing, nodeCount: nodeCount))
          } catch {
            Issue.record("seed \(seed), event \(run.cursor): \(error)\n\(buffer.picture())")
            return
          }
        }
      }
    }
    #expect(fates == ["arrived", "in flight", "blocked", "lost", "held"])
  }

  private struct Existing {
    let wire: BoardReader.Wire
    let item: InFlightMessage

    /// Whether the board must draw or count it.
    var isPending: Bool { (wire.fate == "in flight" || wire.fate == "held") && !item.isHeartbeat }
  }

  /// Every message of the run, from the network and the events' facts.
  private func messages(in run: Run) -> [Existing] {
    var found: [Existing] = []
    func add(_ item: InFlightMessage, _ fate: String) {
      found.append(
        Existing(wire: BoardReader.Wire(kind: item.message.kind, from: item.sender, to: item.message.to, fate: fate), item: item))
    }
    for fact in run.records(1...run.cursor).flatMap(\.facts) {
      switch fact {
      case .delivered(let item): add(item, "arrived")
      case .dropped(let item), .lost(let item, _): add(item, "lost")
      default: break
      }
    }
    for item in run.cluster.network.messages {
      switch run.cluster.network.status(of: item) {
      case .inFlight: add(item, "in flight")
      case .held: add(item, "held")
      case .cutOff, .receiverDown: add(item, "blocked")
      case .swallowed: add(item, "lost")
      }
    }
    return found
  }

  /// Returns the fates that were read.
  private func check(_ reader: BoardReader, against existing: [Existing], nodeCount: Int) throws -> [String] {
    guard reader.nodes.count == nodeCount else { throw BoardReader.Unreadable(reason: "a node has no row") }
    var unread = existing
    let fans = try reader.fans()
    // An own vote has the fate of the proposal beside it, which is in doubt only if the fates differ.
    var doubtfulCount = 0
    for fan in fans {
      for wire in fan.wires where wire.to != nil {
        let answer = fan.answers[wire.from] ?? ""
        let isBallot = wire.kind == .voteResponse || wire.kind == .preVoteResponse
        let position = unread.firstIndex { $0.wire == wire && (!isBallot || $0.item.message.reject == (answer == "no")) }
        guard let position else { throw BoardReader.Unreadable(reason: "\(wire) does not exist") }
        unread.remove(at: position)
      }
    }
    var pendingCount = unread.count(where: \.isPending)
    for fan in fans where fan.wires.last?.to == nil {
      let votes = ownVotes(of: fan, among: existing)
      guard !votes.isEmpty else { throw BoardReader.Unreadable(reason: "‘\(fan.label)’ has no vote") }
      if votes.allSatisfy(\.isPending) { pendingCount -= 1 } else if votes.contains(where: \.isPending) { doubtfulCount += 1 }
    }
    guard (pendingCount - doubtfulCount...pendingCount).contains(reader.leftOutCount) else {
      let pending = unread.filter(\.isPending).map { "\($0.wire.kind) \($0.item.link) in event \($0.item.sentByEvent)" }
      throw BoardReader.Unreadable(reason: "\(pendingCount) messages are left out, not \(reader.leftOutCount): \(pending)")
    }
    return fans.flatMap(\.wires).compactMap(\.fate)
  }

  /// The votes that were sent with a proposal of the fan's value, and share a wire's link and fate.
  private func ownVotes(of fan: BoardReader.DrawnFan, among existing: [Existing]) -> [Existing] {
    let values = fan.label.split(whereSeparator: " ,…+".contains).map(String.init)
    let proposals = existing.filter {
      fan.wires.contains($0.wire) && (values.contains("entries") || values.contains(EntryValue($0.item.message.entries[0]).tag))
    }
    return existing.filter { vote in
      vote.wire.kind == .fastVote
        && proposals.contains {
          $0.item.sentByEvent == vote.item.sentByEvent && $0.item.link == vote.item.link && $0.wire.fate == vote.wire.fate
        }
    }
  }
}
