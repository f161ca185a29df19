import Raft
import Simulation

/// One timeline of a run. The main branch starts at the beginning, and the others fork off when the user rewinds and then acts.
package struct Branch: Hashable, Sendable {
  /// The branch's index in the run's list of branches. The main branch is 0.
  package typealias ID = Int

  package var id: ID
  package var name: String
  /// The branch that this branch forked from, or nil if it has a start of its own, as the main branch does.
  package var parent: ID?
  /// The number of the last event that this branch shares with its parent.
  package var forkEvent: Int
  /// The inputs applied after the fork. The first of them is event `forkEvent + 1`.
  /// They are paged, because a race keeps many copies of its runs.
  package internal(set) var inputs = PagedArray<Input>()
  /// The events after the fork that are marked on the timeline, in order.
  package internal(set) var ownMilestones: [Milestone] = []
  /// The marks of those milestones. The timeline reads tens of thousands of them for each frame, so they lie close together.
  var ownMarks: [MilestoneMark] = []
  /// The milestones that are faults or repairs. Each request's result asks about them, and must not read the others.
  var ownFaultsAndRepairs: [Milestone] = []

  /// One for each of the inputs.
  var ownTimings = PagedArray<EventTiming>()
  var ownActions: [RunAction] = []
  var ownOccurrences: [Occurrence] = []
  /// The branch on which the user went back before starting this one.
  package internal(set) var leftBranch: ID?
  var revision: Revision?
  /// Set if the branch starts afresh beside the main one.
  var ownSettings: ClusterSettings?

  /// The number of the branch's last event.
  package var eventCount: Int { forkEvent + inputs.count }
}

/// A development of a run, with its event. The timeline marks it, and the milestone keys stop at it.
package struct Milestone: Hashable, Sendable {
  package let event: Int
  package let development: Development

  init(event: Int, _ development: Development) {
    self.event = event
    self.development = development
  }

  package var kind: ChangeKind { development.kind }
}

/// A milestone without its development, which is slow to load for every column of a timeline.
package struct MilestoneMark: Hashable, Sendable {
  package let event: Int
  let rawKind: UInt8

  package var kind: ChangeKind { ChangeKind.allCases[Int(rawKind)] }
}

/// The branches of a run as a tree, with children in the order of their forks.
///
/// ```
/// main
/// ├ branch 1
/// │ └ branch 3
/// └ branch 2
/// ```
package struct BranchTree: Hashable, Sendable {
  package struct Row: Hashable, Sendable {
    package var branch: Branch
    /// One flag for each level of the tree down to this branch. A flag is true if the branch at that level has a later sibling, which
    /// determines whether `├` or `└` is drawn.
    package var follows: [Bool]
  }

  package private(set) var rows: [Row] = []

  package init(_ branches: [Branch]) {
    let children = Dictionary(grouping: branches) { $0.parent }
    for branch in children[nil] ?? [] { add(branch, [], children) }
  }

  private mutating func add(_ branch: Branch, _ follows: [Bool], _ childrenByParent: [Branch.ID?: [Branch]]) {
    rows.append(Row(branch: branch, follows: follows))
    let children = childrenByParent[branch.id, default: []].sorted { ($0.forkEvent, $0.id) < ($1.forkEvent, $1.id) }
    for (position, child) in children.enumerated() { add(child, follows + [position < children.count - 1], childrenByParent) }
  }
}
