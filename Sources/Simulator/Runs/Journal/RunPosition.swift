/// A cheap cache key for a run, made of its cursor and the length of each branch. Past events never change, so a run's contents are
/// unchanged as long as this key is unchanged.
package struct RunPosition: Hashable, Sendable {
  private struct Extent: Hashable, Sendable {
    var name: String
    var eventCount: Int
  }

  private let branch: Branch.ID
  private let cursor: Int
  private let extents: [Extent]

  fileprivate init(_ run: Run) {
    branch = run.branch
    cursor = run.cursor
    extents = run.branches.map { Extent(name: $0.name, eventCount: $0.eventCount) }
  }
}

extension Run {
  package var position: RunPosition { RunPosition(self) }
}
