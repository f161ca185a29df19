import Raft
import Simulation

/// Saved cluster states from which any other state of a run can be rebuilt by replay. Neighboring checkpoints share unchanged storage.
struct Checkpoints: Sendable {
  private struct Checkpoint: Sendable {
    let event: Int
    let cluster: Cluster
  }

  /// The initial number of events between checkpoints, which bounds how many events a seek must replay.
  static let eventsApart = 256
  /// A seek fills in the missing checkpoints as it replays.
  static let eventsApartInHurry: Int = 4 * eventsApart
  /// How many waiting messages, writes and requests the checkpoints may hold for each event of the run.
  private static let backlogPerEventMax: Int = 4
  /// When a branch has more checkpoints than this, every other one is dropped and the spacing doubles.
  private let countMax: Int

  /// The spacing, in events, of the extra checkpoints that lead up to the target of the most recent seek.
  static let eventsApartNear = 32
  static let countNearMax = 32

  private var byBranch: [Branch.ID: [Checkpoint]] = [:]
  private var eventsApart: [Branch.ID: Int] = [:]
  /// Extra checkpoints just before the event that the last seek moved to. They make stepping backwards cheap, however long the run is.
  private var near: (branch: Branch.ID, kept: [Checkpoint]) = (0, [])

  init(start: Cluster) {
    // Recordings are much longer than interactive sessions, so keep more checkpoints for them.
    countMax = start.settings.isRecorded ? 1536 : 384
    byBranch[0] = [Checkpoint(event: 0, cluster: start)]
  }

  mutating func keep(start: Cluster, of branch: Branch.ID) { byBranch[branch] = [Checkpoint(event: 0, cluster: start)] }

  /// Returns the latest checkpoint at or before `event`, searching the branch and then its ancestors.
  func nearest(to event: Int, on branch: Branch.ID, in journal: Journal) -> Cluster {
    let regular = nearestRegular(to: event, on: branch, in: journal)
    guard branch == near.branch, let extra = near.kept.last(where: { $0.event <= event }) else { return regular.cluster }
    return extra.event >= regular.event ? extra.cluster : regular.cluster
  }

  private func nearestRegular(to event: Int, on branch: Branch.ID, in journal: Journal) -> Checkpoint {
    var owner = journal.owner(of: event, on: branch)
    var last = event
    while true {
      if let kept = byBranch[owner]?.last(where: { $0.event <= last }) { return kept }
      guard let parent = journal.branches[owner].parent else {
        preconditionFailure("a branch without a parent has a checkpoint at its start")
      }
      last = journal.branches[owner].forkEvent
      owner = parent
    }
  }

  /// Saves the cluster as a checkpoint if its event number is a multiple of the branch's checkpoint spacing.
  mutating func offer(_ cluster: Boxed<Cluster>, on branch: Branch.ID) {
    let event = cluster.wrappedValue.eventCount
    // Test the initial spacing first, so that most events return without a dictionary lookup.
    guard event % Self.eventsApart == 0 else { return }
    let apart = eventsApart[branch] ?? Self.eventsApart
    guard event % apart == 0 else { return }
    // Move the array out of the dictionary, so that inserting into it does not copy every checkpoint.
    var kept: [Checkpoint] = byBranch.removeValue(forKey: branch) ?? []
    defer { byBranch[branch] = kept }
    let place: Int = kept.lastIndex { $0.event < event }.map { $0 + 1 } ?? 0
    if place < kept.count && kept[place].event == event { return }
    // A checkpoint has its own copy of all that is waiting. Spacing them by that size keeps their memory proportional to the events.
    let backlog = cluster.wrappedValue.waitingCount + cluster.wrappedValue.requestHistory.openCount
    if place > 0 && (event - kept[place - 1].event) * Self.backlogPerEventMax < backlog { return }
    kept.insert(Checkpoint(event: event, cluster: cluster.wrappedValue), at: place)
    if kept.count > countMax {
      eventsApart[branch] = apart * 2
      kept.removeAll { $0.event % (apart * 2) != 0 }
    }
  }

  /// Prepares for a seek to `target`. The extra checkpoints from the previous seek are discarded, unless the new seek stays on the same
  /// branch, among them or a few events after them.
  mutating func expect(_ target: Int, from event: Int, on branch: Branch.ID) {
    let isNear = target >= near.kept.first?.event ?? 0 && target - event <= 2 * Self.eventsApartNear
    if branch == near.branch && isNear { return }
    near = (branch, [])
  }

  /// Saves an extra checkpoint if the cluster's last event is shortly before the seek target. These checkpoints make it cheap to step
  /// backward from the target.
  mutating func offerNear(_ cluster: Boxed<Cluster>, target: Int) {
    let event = cluster.wrappedValue.eventCount
    guard event % Self.eventsApartNear == 0, target - event < Self.countNearMax * Self.eventsApartNear else { return }
    keepNear(cluster, on: near.branch)
  }

  /// Saves an extra checkpoint at any event.
  mutating func keepNear(_ cluster: Boxed<Cluster>, on branch: Branch.ID) {
    if branch != near.branch { near = (branch, []) }
    let event = cluster.wrappedValue.eventCount
    guard event > near.kept.last?.event ?? 0 else { return }
    near.kept.append(Checkpoint(event: event, cluster: cluster.wrappedValue))
    if near.kept.count > 2 * Self.countNearMax { near.kept.removeFirst(Self.countNearMax) }
  }
}
