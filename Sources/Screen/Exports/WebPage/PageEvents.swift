import ClusterView
import ClusterViewBuilder
import Runs
import Simulation

/// The events that a run's page has: all those of a short run, and of a long one the milestones and those around the page's opening event.
struct PageEvents: Sendable {
  /// An event takes about a kilobyte.
  private static let shortRunEventCountMax: Int = 5000
  private static let detailedEventCount: Int = 500
  private static let milestoneCountMax: Int = 1000

  /// The events of which none is left out.
  let detailed: ClosedRange<Int>
  let isComplete: Bool
  /// In order, without event 0.
  let numbers: [Int]

  init(of run: Run, openingAt start: Int) {
    isComplete = run.eventCount <= Self.shortRunEventCountMax
    if isComplete {
      detailed = 0...run.eventCount
      numbers = Array(detailed.dropFirst())
      return
    }
    let first = min(max(start - Self.detailedEventCount / 2, 0), run.eventCount - Self.detailedEventCount)
    detailed = first...first + Self.detailedEventCount
    numbers = Set(Array(detailed) + Self.mainEvents(among: run.milestones) + [run.eventCount]).filter { $0 > 0 }.sorted()
  }

  /// If there are too many milestones, the most important of each few in a row stands for them.
  private static func mainEvents(among milestones: [Milestone]) -> [Int] {
    let groupSize = max((milestones.count + milestoneCountMax - 1) / milestoneCountMax, 1)
    return stride(from: 0, to: milestones.count, by: groupSize).compactMap { first in
      milestones[first...].prefix(groupSize).max { $0.kind.mark.importance < $1.kind.mark.importance }?.event
    }
  }
}
