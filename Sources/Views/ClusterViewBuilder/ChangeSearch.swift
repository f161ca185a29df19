import Raft
import Runs
import Simulation

/// Looks for the nearest event that changes a node's field. It works in slices, on a copy of the run.
package struct ChangeSearch: Sendable {
  package enum Outcome: Equatable, Sendable {
    /// The event may lie beyond the end of the run, where single steps lead to it.
    case change(event: Int)
    /// A simulated event violates a safety property before the field changes.
    case violation(event: Int)
    case unchanged
  }

  /// How far to simulate beyond the end of the run: dozens of election timeouts.
  package static let simulatedCountMax: Int = 5000
  /// How far ahead to look for a checkpoint.
  private static let stretchLength: Int = 512

  package private(set) var outcome: Outcome?
  /// The event at which the search gives up.
  package let lastEvent: Int
  private let run: Run
  private let field: NodeField
  private let node: NodeID
  private let isForward: Bool
  private var state: Cluster

  package init(for field: NodeField, at node: NodeID, in run: Run, isForward: Bool) {
    self.run = run
    self.field = field
    self.node = node
    self.isForward = isForward
    // What real nodes did next cannot be simulated.
    let isReal = run.settings.isRecorded && run.branch == 0
    let end = run.eventCount + (isReal ? 0 : Self.simulatedCountMax)
    lastEvent = isForward ? end : 0
    state = run.cluster
  }

  /// The event that the search has reached.
  package var event: Int { state.eventCount }

  /// Searches on until about this many events have been replayed.
  package mutating func advance(eventCountMax: Int) {
    var count = 0
    while outcome == nil && count < eventCountMax {
      count += isForward ? searchNextStretch() : searchPreviousStretch()
      if outcome == nil && event == lastEvent { outcome = .unchanged }
    }
  }

  /// Returns the number of events that it has replayed.
  private mutating func searchNextStretch() -> Int {
    let start = event
    let end = min(start + Self.stretchLength, lastEvent)
    let checkpoint = run.checkpoint(upTo: min(end, run.eventCount))
    if checkpoint.eventCount > start && field.isConstant(at: node, from: state, to: checkpoint) {
      state = checkpoint
      return 0
    }
    let text = field.text(at: node, in: state)
    while outcome == nil && event < end {
      let record = state.apply(run.input(of: event + 1) ?? state.nextStepInput)
      if event > run.eventCount && !record.violations.isEmpty {
        outcome = .violation(event: event)
      } else if field.text(at: node, in: state) != text {
        outcome = .change(event: event)
      }
    }
    return event - start
  }

  private mutating func searchPreviousStretch() -> Int {
    let checkpoint = run.checkpoint(upTo: max(event - 1, 0))
    defer { state = checkpoint }
    if field.isConstant(at: node, from: checkpoint, to: state) { return 0 }
    let end = min(event, run.cursor - 1)
    var replayed = checkpoint
    var text = field.text(at: node, in: replayed)
    while replayed.eventCount < end, let input = run.input(of: replayed.eventCount + 1) {
      replayed.apply(input)
      let next = field.text(at: node, in: replayed)
      if next != text { outcome = .change(event: replayed.eventCount) }
      text = next
    }
    return replayed.eventCount - checkpoint.eventCount
  }
}
