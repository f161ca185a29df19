import ClusterView
import RaftExplanation
import RaftSession
import RaftSimulation

extension Run {
  /// Builds the view model of the timeline.
  ///
  /// - Parameter hidesFuture: Whether to leave out the milestones after the cursor, which could give away the answer to a lesson's
  ///   question.
  public func timeline(resolution: Int, hidesFuture: Bool = false) -> TimelineView {
    let milestones: [Milestone] = milestones
    let shown: ArraySlice<Milestone> = hidesFuture ? milestones.prefix { $0.event <= cursor } : milestones[...]
    var view: TimelineView = TimelineView(
      eventCount: eventCount, cursor: cursor, milestones: shown.lazy.map { TimelineView.Marker(event: $0.event, kind: $0.kind.mark) },
      resolution: resolution, label: { label(of: $0) })
    view.branch = branches.count > 1 ? branches[branch].name : nil
    return view
  }

  /// Returns a short label for a milestone, such as `S1 elected`. Milestones after the cursor get a generic label.
  public func label(of milestone: Milestone) -> String { label(of: TimelineView.Marker(event: milestone.event, kind: milestone.kind.mark)) }

  private func label(of mark: TimelineView.Marker) -> String {
    switch mark.kind {
    case .election:
      let election: Election? = cluster.elections.elections.last { $0.outcome == .won(event: mark.event) }
      return election.map { "\(nodeName($0.candidate)) elected" } ?? "election"
    case .fastCommit, .classicCommit:
      guard let value = cluster.commits.last(madeIn: mark.event)?.value.displayText else { return "commit" }
      return ValueLabels.label(of: value, length: 10) + " committed"
    case .fault, .heal:
      switch input(of: mark.event) {
      case .crash(let node, _)?: return "\(nodeName(node)) crashed"
      case .cut(let links)?: return splitsCluster(links) ? "partition" : "link cut"
      case .restart(let node)?: return "\(nodeName(node)) restarted"
      case .heal?, .reconnect?: return "healed"
      default: return mark.kind == .fault ? "fault" : "repair"
      }
    case .membership: return "membership"
    case .violation: return "violation"
    case .recovery: return "recovery"
    case .snapshot: return "snapshot"
    case .decision: return "decision"
    case .replacement: return "replaced"
    case .directCommit: return "direct commit"
    }
  }
}

extension MilestoneKind {
  fileprivate var mark: TimelineView.Kind {
    switch self {
    case .election: .election
    case .decision: .decision
    case .recovery: .recovery
    case .commitFast: .fastCommit
    case .commitClassic: .classicCommit
    case .fault: .fault
    case .heal: .heal
    case .snapshot: .snapshot
    case .membership: .membership
    case .violation: .violation
    case .replacement: .replacement
    case .directCommit: .directCommit
    }
  }
}
