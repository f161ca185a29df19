import RaftSimulation

/// A sequence of events: the main one, or one that forked when the user acted in the past.
public struct Branch: Hashable, Sendable {
  /// The branch's position in the run. The main branch is 0.
  public typealias ID = Int

  public var id: ID
  public var name: String
  /// Nil for the main branch.
  public var parent: ID?
  /// The last event that it shares with its parent.
  public var forkEvent: Int
  /// The inputs after the fork. The first is event `forkEvent + 1`.
  public internal(set) var inputs: [Input] = []
  /// The milestones after the fork, in order.
  public internal(set) var ownMilestones: [Milestone] = []

  /// The number of its last event.
  public var eventCount: Int { forkEvent + inputs.count }
}

/// An event that the timeline marks.
public struct Milestone: Hashable, Sendable {
  public var event: Int
  public var kind: MilestoneKind

  public init(event: Int, kind: MilestoneKind) {
    self.event = event
    self.kind = kind
  }
}

/// The branches of a run as a tree, with children in the order of their forks.
///
/// ```
/// main
/// ├ branch 1
/// │ └ branch 3
/// └ branch 2
/// ```
public struct BranchTree: Hashable, Sendable {
  public struct Row: Hashable, Sendable {
    public var branch: Branch
    /// For each level down to this branch, whether there is a later sibling. Used to choose between `├` and `└`.
    public var follows: [Bool]
  }

  public private(set) var rows: [Row] = []

  public init(_ branches: [Branch]) {
    for branch in branches where branch.parent == nil { add(branch, [], branches) }
  }

  private mutating func add(_ branch: Branch, _ follows: [Bool], _ branches: [Branch]) {
    rows.append(Row(branch: branch, follows: follows))
    let children = branches.filter { $0.parent == branch.id }.sorted { ($0.forkEvent, $0.id) < ($1.forkEvent, $1.id) }
    for (position, child) in children.enumerated() { add(child, follows + [position < children.count - 1], branches) }
  }
}
