import Raft
import RaftSimulation

/// Members that lack what the leader has cut from its log, and wait for a snapshot. A snapshot that was taken before a member joined is kept from it:
/// the member would refuse it (``SnapshotRequest``).
extension WhyNotBuilder {
  /// Whether a member needs a snapshot and is not sent one.
  func isWithoutSnapshot(_ id: NodeID, _ replica: Replica, _ progress: PeerProgress) -> Bool {
    id != replica.id && progress.state != .snapshot && progress.next < replica.log.firstIndex
  }

  /// Says why no snapshot is on its way, and what sends one.
  func explainMissingSnapshot(to answer: inout WhyNot, _ id: NodeID, _ leader: SimulatedNode) {
    let (name, sender, latest) = (nodeName(id), nodeName(leader.id), leader.disk.snapshot())
    let isMember = latest.confState.names(id)
    answer.rule = .snapshots
    answer.headline =
      isMember
      ? "\(name) lags, and \(sender) sends it the snapshot at \(latest.index) as soon as it hears from it"
      : "\(name) waits for a newer snapshot: it joined after the one at \(latest.index) was taken"
    let cut = "\(sender) has cut its log up to \(leader.disk.firstIndex() - 1)"
    let text =
      isMember
      ? "\(cut), and \(name) lacks entries of that"
      : "\(cut), and keeps the snapshot from \(name), which is no member in it and would refuse it"
    answer.needs.append(WhyNot.Need(what: "a snapshot", nodes: [], needed: 1, text: text))
    if let reason = obstruction(of: id, to: leader.id) { answer.obstacles.append(WhyNot.Obstacle(node: id, text: reason)) }
    if !isMember { answer.obstacles.append(WhyNot.Obstacle(node: leader.id, text: preparation(leader))) }
    addSnapshotWays(to: &answer, id, leader.id)
  }

  /// How far the leader's application is with a newer snapshot.
  private func preparation(_ leader: SimulatedNode) -> String {
    guard let next = leader.unpublishedSnapshot else { return "has to take a newer snapshot (snapshot \(leader.id))" }
    let ready = "has a newer snapshot ready, at \(next.index), and may use it once"
    if leader.raft?.replica.log.committed ?? 0 < next.index { return "\(ready) \(next.index) is committed on the classic track too" }
    let stall = leader.isDiskStalled ? "; the disk is stalled (stall \(leader.id) off lets it go on)" : ""
    return "\(ready) its disk has written that \(next.index) is committed\(stall)"
  }

  /// Finds what sends the member a snapshot. By hand the leader's disk has to write until one that names the member may be used, and the leader has
  /// to speak to the member, unless it has already.
  private func addSnapshotWays(to answer: inout WhyNot, _ id: NodeID, _ leader: NodeID) {
    var state = cluster
    func take(_ input: Input) {
      state.apply(input)
      answer.opening.append(input)
    }
    while state.node(leader)?.disk.snapshot().confState.names(id) == false, state.canWrite(leader) { take(.persist(leader)) }
    addLagWays(to: &answer, from: state, id, leader)
    if !answer.ways.isEmpty { return }
    take(.tick(leader))
    addLagWays(to: &answer, from: state, id, leader)
    if !answer.ways.isEmpty { return }
    answer.opening = []
    addLagWays(to: &answer, from: cluster, id, leader)
  }
}
