import Raft
import RaftSession
import RaftSimulation

extension Run {
  /// Compares the states after two events of the current branch. Event numbers beyond the end of the branch are clamped.
  public func compare(_ event: Int, _ other: Int) -> StateComparison { compare((branch, event), (branch, other)) }

  /// Compares the current branch with another and finds where they diverge. Nil if there is no such branch.
  ///
  /// The branches are compared at the cursor. If they have not diverged by then, or one of them has ended, they are compared at the last
  /// event that both have.
  ///
  /// - Complexity: Replays both branches from the fork until their states differ, which almost always takes one event.
  public func compare(branch other: Branch.ID) -> StateComparison? {
    guard branches.indices.contains(other) else { return nil }
    let lastOfBoth = min(eventCount, branches[other].eventCount)
    let hasDiverged = cursor > lastSharedEvent(with: other) && cursor <= lastOfBoth
    let event = hasDiverged ? cursor : lastOfBoth
    var comparison = compare((branch, event), (other, event))
    comparison.moment = hasDiverged ? .cursor : .lastOfBoth
    if other != branch { comparison.branchDivergence = divergence(from: other) }
    return comparison
  }

  private func compare(_ one: (branch: Branch.ID, event: Int), _ other: (branch: Branch.ID, event: Int)) -> StateComparison {
    let (left, right) = (at(one), at(other))
    return StateComparison(
      one: left.place, other: right.place, differences: StateComparer(left.cluster, right.cluster, names: messageNames).differences)
  }

  private func at(_ place: (branch: Branch.ID, event: Int)) -> Run {
    var copy = self
    if place.branch != branch { copy.checkout(place.branch, at: place.event) } else { copy.seek(to: place.event) }
    return copy
  }

  private var place: StateComparison.Place { StateComparison.Place(branch: branch, branchName: branches[branch].name, event: cursor) }

  private func divergence(from other: Branch.ID) -> StateComparison.Divergence? {
    let last = lastSharedEvent(with: other)
    var (left, right) = (at((branch, last)), at((other, last)))
    while true {
      let (one, two) = (left.input(of: left.cursor + 1), right.input(of: right.cursor + 1))
      guard one != nil || two != nil else { return nil }
      let commands = (one.map { "\(Command(for: $0))" }, two.map { "\(Command(for: $0))" })
      if one != nil { left.stepForward() }
      if two != nil { right.stepForward() }
      let differences = StateComparer(left.cluster, right.cluster, names: messageNames).differences
      if !differences.isEmpty {
        return StateComparison.Divergence(
          event: max(left.cursor, right.cursor), one: commands.0, other: commands.1, differences: differences)
      }
    }
  }

  /// Returns the last event before the inputs of the current branch diverge from those of `other`.
  private func lastSharedEvent(with other: Branch.ID) -> Int {
    let theirs: Run = at((other, 0))
    return (0..<eventCount).first { input(of: $0 + 1) != theirs.input(of: $0 + 1) } ?? eventCount
  }
}
