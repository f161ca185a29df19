import ClusterView
import Raft
import TerminalUI

extension ClusterLook {
  /// The waves that a board may show, with only the messages between nodes that have a row.
  func waves(of view: ClusterView, among nodes: [NodeID]) -> [Wave] {
    let hidden = hiddenMessages
    let lateVotes = stage?.lateVotes ?? []
    let showsAll = hidden.isEmpty && stage?.firstEvent == nil && nodes.count == view.nodes.count
    if showsAll && view.isComplete && stage?.showsOnlyFirstNode != true { return view.waves }
    func isHidden(_ message: MessageView) -> Bool {
      (message.status.isPending ? hidden : lateVotes).contains(message.number)
    }
    func hasRows(_ message: MessageView) -> Bool { nodes.contains(message.from) && nodes.contains(message.to) }
    func isShown(_ message: MessageView) -> Bool { hasRows(message) && !isHidden(message) }
    var waves = view.waves
    for place in waves.indices {
      guard waves[place].fans.contains(where: { fan in fan.contains { !isShown($0) } }) else { continue }
      waves[place].fans = waves[place].fans.compactMap { fan in
        var fan = fan
        // Half a broadcast would look like the whole.
        let staysWhole = !fan.isReply && fan.has(.received)
        let decisive = fan.wires.filter { fan.isReply && !$0.notes.isEmpty && !hasRows($0.message) }
        fan.wires.removeAll { staysWhole ? !hasRows($0.message) : !isShown($0.message) }
        // What the receiver did stays, even if the reply that made it do so has no row.
        if !fan.wires.isEmpty { fan.wires += decisive }
        let links = fan.wires.map { $0.message.link }
        fan.riders.removeAll { !links.contains($0.link) }
        return fan.wires.isEmpty ? nil : fan
      }
    }
    guard let firstEvent = stage?.firstEvent else { return waves }
    if stage?.startsAfresh == true {
      for place in waves.indices { waves[place].fans.removeAll { !isOnPage($0, after: firstEvent) } }
    }
    return Array(waves[start(ofPageAfter: firstEvent, in: waves)...])
  }

  /// The numbers of the messages that a lesson's page is about, besides those that it points at:
  /// those that change the leader or commit an entry or, on a page with nothing else, its bookkeeping.
  func topics(among fans: [Fan]) -> [Int] {
    guard let stage, let firstEvent = stage.firstEvent else { return [] }
    let own = fans.filter { $0.continues(after: firstEvent) }
    if own.allSatisfy({ $0.isBookkeeping }) { return own.prefix(2).map { $0.first.number } }
    guard stage.isAtRest else { return [] }
    let changes = own.filter { fan in fan.notes.contains { $0.kind == .election || $0.kind == .stepDown } }
    return (changes.suffix(1) + lastReplication(among: own)).map { $0.first.number }
  }

  /// The last append that led to a commit, and its acknowledgements. What follows them says less.
  private func lastReplication(among fans: [Fan]) -> [Fan] {
    if fans.contains(where: { !$0.isBookkeeping && $0.has(.inFlight) }) { return [] }
    guard let replies = fans.last(where: { fan in fan.notes.contains { $0.kind == .commit } }) else { return [] }
    let append = fans.last { $0.first.content.kind == .append && $0.first.content.hasEntries && $0.causes(replies) }
    return append.map { [$0, replies] } ?? []
  }

  private func isOnPage(_ fan: Fan, after event: Int) -> Bool {
    fan.continues(after: event) || fan.has(.inFlight) || fan.contains(where: pointsAt)
  }

  /// A lesson's page shows its own waves, and the earlier ones that led to them.
  private func start(ofPageAfter event: Int, in waves: [Wave]) -> Int {
    let first = waves.firstIndex { wave in
      wave.continues(after: event) || wave.fans.contains { isOnPage($0, after: event) }
    }
    guard var start = first else { return waves.count }
    for place in waves.indices.prefix(start).reversed() {
      let effects = waves[start].fans
      if waves[place].fans.contains(where: { effects.contains(where: $0.causes) }) { start = place }
    }
    return start
  }
}
