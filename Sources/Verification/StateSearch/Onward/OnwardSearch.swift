import Raft
import Runs
import Simulation

/// Searches for a safety violation starting from any state of a simulated cluster. The search is breadth-first, so it finds a shortest
/// counterexample.
///
/// An `Explorer` searches small clusters from their initial state using memoized node steps. This search instead takes a cluster as it
/// is, with its members, settings, faults and in-flight messages. Messages may be delivered in any order or never, and nodes may campaign,
/// propose, crash and restart. Each step is a macro step: one choice, plus the delivery of the acknowledgements, fast votes, read
/// confirmations and pre-votes that it triggers.
///
/// Cut links stay cut and held messages stay held. Unless the bounds allow it, clocks do not tick and crashed nodes stay down. Users can
/// therefore narrow the search by setting up faults first.
package struct OnwardSearch: Sendable {
  /// The fields left out of fingerprints. Arrival times do not matter, because any message may be delivered next. The timers of non-leaders
  /// do not matter, because by default only a leader's clock ticks. The omitted counters only generate IDs.
  package static let omissions: StateOmissions = [.arrivals, .clocks, .counts]

  /// The limits of the search.
  package let bounds: OnwardBounds

  package private(set) var search: Search<SimulationModel>
  /// The number of states that are expanded in one batch.
  private let roundCount: Int

  /// Creates a search from the state at a run's cursor. Violations that have already occurred are ignored.
  ///
  /// - Parameter coreCount: The number of CPU cores to use. It does not affect the result.
  /// - Precondition: ``OnwardBounds/validationError`` is nil.
  package init(from run: Run, bounds: OnwardBounds = OnwardBounds(), coreCount: Int = 1) {
    precondition(bounds.validationError == nil, "bounds out of range")
    self.bounds = bounds
    search = Search(
      SimulationModel(from: run, bounds: bounds), coverage: OnwardReport().stepsByKind, stepsMax: bounds.stepsMax, stopsWithinState: true,
      coreCount: coreCount)
    roundCount = coreCount > 1 ? 128 * coreCount : 1
  }

  /// The progress and result so far.
  package var report: OnwardReport { OnwardReport(search) }

  /// Continues the search.
  ///
  /// - Parameters:
  ///   - transitions: The number of transitions to try. States are expanded in batches, so the search may exceed this number.
  ///   - statesMax: The maximum number of distinct states to visit, or nil for no limit.
  /// - Returns: Whether the search can continue.
  @discardableResult
  package mutating func search(transitions: Int, statesMax: Int? = nil) -> Bool {
    let statesMax = statesMax ?? .max
    let end = search.progress.transitions + transitions
    while search.progress.transitions < end {
      guard search.search(states: roundCount, statesMax: statesMax), search.progress.states < statesMax else { return false }
    }
    return true
  }
}
