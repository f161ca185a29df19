import Raft
import RaftSimulation

/// Saved states from which any other state of a run can be replayed. Neighbouring checkpoints share their unchanged storage.
struct Checkpoints: Sendable {
  private struct Checkpoint: Sendable {
    let event: Int
    let cluster: Cluster
  }

  /// The initial spacing in events, which bounds the cost of a seek.
  static let eventsApart = 256
  /// When a branch has more checkpoints than this, every other one is dropped and the spacing doubles.
  private let countMax: Int

  /// The spacing of the extra checkpoints before the last seek target.
  static let eventsApartNear = 32
  static let countNearMax = 32

  private var byBranch: [Branch.ID: [Checkpoint]] = [:]
  private var eventsApart: [Branch.ID: Int] = [:]
  /// Extra checkpoints before the last seek target. They make stepping backwards cheap, however long the run is.
  private var near: (branch: Branch.ID, kept: [Checkpoint]) = (0, [])

  init(start: Cluster) {
    // Recordings are much longer than interactive sessions.
    countMax = start.settings.isRecorded ? 1536 : 192
    byBranch[0] = [Checkpoint(event: 0, cluster: start)]
  }

  /// The latest checkpoint at or before the event, on the branch or its ancestors.
  func nearest(to event: Int, on branch: Branch.ID, in journal: Journal) -> Cluster {
    let line = journal.branches[branch]
    let kept = byBranch[branch]?.last { $0.event <= event }
    if branch == near.branch, let found = near.kept.last(where: { $0.event <= event }), found.event >= kept?.event ?? 0 {
      return found.cluster
    }
    if let kept { return kept.cluster }
    guard let parent = line.parent else { preconditionFailure("the main branch has a checkpoint at its start") }
    return nearest(to: min(event, line.forkEvent), on: parent, in: journal)
  }

  /// Saves the state if it falls on the current spacing.
  mutating func offer(_ cluster: Boxed<Cluster>, on branch: Branch.ID) {
    let event = cluster.wrappedValue.eventCount
    // Most events return here, without a dictionary lookup.
    guard event % Self.eventsApart == 0 else { return }
    let apart = eventsApart[branch] ?? Self.eventsApart
    guard event % apart == 0 else { return }
    // Moved out of the dictionary, so that inserting does not copy every checkpoint.
    var kept: [Checkpoint] = byBranch.removeValue(forKey: branch) ?? []
    defer { byBranch[branch] = kept }
    let place: Int = kept.lastIndex { $0.event < event }.map { $0 + 1 } ?? 0
    if place < kept.count && kept[place].event == event { return }
    kept.insert(Checkpoint(event: event, cluster: cluster.wrappedValue), at: place)
    if kept.count > countMax {
      eventsApart[branch] = apart * 2
      kept.removeAll { $0.event % (apart * 2) != 0 }
    }
  }

  /// Prepares for a seek: discards the extra checkpoints unless the target is close to them.
  mutating func expect(_ target: Int, from event: Int, on branch: Branch.ID) {
    if branch == near.branch && target - event <= 2 * Self.eventsApartNear { return }
    near = (branch, [])
  }

  /// Saves a state that lies shortly before the seek target.
  mutating func offerNear(_ cluster: Boxed<Cluster>, target: Int) {
    let event = cluster.wrappedValue.eventCount
    guard event % Self.eventsApartNear == 0, target - event < Self.countNearMax * Self.eventsApartNear else { return }
    guard event > near.kept.last?.event ?? 0 else { return }
    near.kept.append(Checkpoint(event: event, cluster: cluster.wrappedValue))
    if near.kept.count > 2 * Self.countNearMax { near.kept.removeFirst(Self.countNearMax) }
  }
}
