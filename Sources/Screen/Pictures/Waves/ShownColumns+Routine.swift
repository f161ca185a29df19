import ClusterView
import Raft

// The messages that get no column of their own while a run plays.
extension ShownColumns {
  /// Counts the messages that are sent again in the column of their like, unless they can reach a node that those did not.
  /// The replies to them are skipped too.
  mutating func countRepeats(in story: WaveStory, _ wires: [Int: Fan.Wire]) {
    let fans = story.traffic.fans.filter { fan in !fan.isHeartbeat && fan.contains { $0.sentIn > event } }
    if fans.isEmpty { return }
    let beginning = story.beginning
    for fan in fans where fan.first.sentIn > event {
      let like = places.lastIndex { $0.column?.start ?? 0 >= beginning && fan.repeats($0.fans) }
      guard let like else { continue }
      skipped.formUnion(fan.numbers)
      if !fan.isReply && !fan.isCommitNotice { places[like].column?.repeatCounts[fan.first.from, default: 0] += 1 }
    }
    let requests = skipped.compactMap { wires[$0]?.message }.filter { !$0.content.kind.isResponse }
    // A proposer's own vote leaves with its proposal.
    let causes = Set(requests.compactMap { $0.endedIn } + requests.map { $0.sentIn })
    for fan in fans where fan.isReply {
      skipped.formUnion(fan.wires.filter { causes.contains($0.message.sentIn) }.map { $0.message.number })
    }
  }

  /// While a proposer counts for itself, the other ways to its answer get a column only if something comes of them.
  func isBesideDirectCount(_ fresh: WaveColumn) -> Bool {
    guard let fan = fresh.fans.first, fan.isReply || fan.isCommitNotice, !fan.hasOutcome else { return false }
    let counters = places.flatMap { $0.fans }.filter { $0.isCopy && $0.has(.inFlight) }.map { $0.first.to }
    return fan.isCopy ? counters.contains(fan.first.to) : !counters.isEmpty
  }

  /// Lets a commit notice share the column of the append that it follows closely. Returns false for anything else.
  mutating func shareColumn(with fresh: WaveColumn) -> Bool {
    guard let notice = fresh.fans.first, notice.isCommitNotice else { return false }
    guard let place = places.lastIndex(where: { $0.fans.first?.kind == .append }) else { return false }
    let append = places[place].fans[0]
    let isClose = place == places.count - 1 || !append.has(.received) || append.contains { $0.number == notice.first.number }
    let hasSameWays = notice.wires.allSatisfy { wire in append.hasWay(of: wire.message) }
    guard isClose, hasSameWays else { return false }
    places[place].column?.notices += notice.wires.filter { !$0.message.status.isStopped }.map { $0.message.number }
    places[place].column?.takeNotes(of: notice.wires)
    return true
  }
}

extension WaveColumn {
  /// Writes what came of commit notices at the arrows that they share.
  mutating func takeNotes(of notices: [Fan.Wire]) {
    for notice in notices where !notice.notes.isEmpty {
      guard let position = fans[0].wires.firstIndex(where: { $0.message.link == notice.message.link }) else { continue }
      let known = fans[0].wires[position].notes
      fans[0].wires[position].notes += notice.notes.filter { !known.contains($0) }
    }
  }
}

extension Fan {
  /// Whether the fan has a wire on the message's link, which gets through if the message does.
  fileprivate func hasWay(of message: MessageView) -> Bool {
    wires.contains { $0.message.link == message.link && (message.status.isStopped || !$0.message.status.isStopped) }
  }

  /// Whether every message says what one of the others has said, and gets no further.
  fileprivate func repeats(_ others: [Fan]) -> Bool {
    wires.allSatisfy { wire in
      others.contains { other in
        other.hasWay(of: wire.message) && other.contains { $0.link == wire.message.link && $0.content == wire.message.content }
      }
    }
  }
}
