import Raft
import RaftSession
import RaftSimulation

/// Searches on from any state of a simulated cluster for a schedule that breaks a safety property: nearest states first, so that what is
/// found is a shortest one.
///
/// Where an ``Explorer`` searches small clusters from their start, by steps of single nodes that it remembers, this takes a cluster as it is:
/// with its members, its settings, what is cut, held or down, and the messages on their way. A step is one choice, and what follows at once:
/// each message may arrive at any time, in any order, or never; nodes may campaign, propose, crash and start again. Acknowledgements, votes on
/// the fast track, confirmations and pre-votes that a step sends arrive within it (`fast-raft.md` calls such steps macro steps). What is cut or
/// held stays so. Clocks stand still and whoever is down stays down unless the bounds say otherwise, so a person can
/// narrow a search by hand.
public struct OnwardSearch: Sendable {
  /// What it does not tell states apart by: it lets any message arrive next, whenever it was sent, and no clock tick but a leader's.
  package static let omissions: StateOmissions = [.arrivals, .clocks, .counts]

  /// The bounds.
  public let bounds: OnwardBounds

  private var search: Search<SimulationModel>
  /// How many states it looks into at a time.
  private let roundCount: Int

  /// Prepares a search from the state at a run's cursor. What is broken there already does not count.
  ///
  /// - Parameter coreCount: on how many cores. The result does not depend on it.
  /// - Precondition: the bounds have no ``OnwardBounds/objection``.
  public init(from run: Run, bounds: OnwardBounds = OnwardBounds(), coreCount: Int = 1) {
    precondition(bounds.objection == nil, "bounds out of range")
    self.bounds = bounds
    search = Search(
      SimulationModel(from: run, bounds: bounds), coverage: OnwardReport().stepsByKind, stepsMax: bounds.stepsMax, stopsWithinState: true,
      coreCount: coreCount)
    roundCount = coreCount > 1 ? 128 * coreCount : 1
  }

  /// How far it has come.
  public var report: OnwardReport { OnwardReport(search) }

  /// A share of the same search, from its beginning.
  public func shard(_ place: ShardPlace) -> any SearchShard<OnwardReport.Counterexample> {
    // A state of the simulation takes ten times as long.
    var place = place
    place.statesPerPiece = max(place.statesPerPiece / 10, 1)
    return search.shard(place)
  }

  /// Goes on.
  ///
  /// - Parameters:
  ///   - transitions: how many steps are tried, give or take those of one round.
  ///   - statesMax: how many different states are met at most; nil for any number.
  /// - Returns: whether there is more to do.
  @discardableResult
  public mutating func search(transitions: Int, statesMax: Int? = nil) -> Bool {
    let statesMax = statesMax ?? .max
    let end = search.progress.transitions + transitions
    while search.progress.transitions < end {
      guard search.search(states: roundCount, statesMax: statesMax), search.progress.states < statesMax else { return false }
    }
    return true
  }
}
