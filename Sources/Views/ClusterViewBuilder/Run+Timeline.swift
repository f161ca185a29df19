import ClusterView
import Explanations
import Runs
import Simulation

extension Run {
  /// Builds the view model of the timeline.
  ///
  /// - Parameter hidesFuture: Whether to leave out the milestones after the cursor, which could give away the answer to a lesson's
  ///   question.
  package func timeline(resolution: Int, hidesFuture: Bool = false) -> TimelineView {
    let places = TimelineView.eventsByPlace(eventCount: eventCount, resolution: resolution, through: hidesFuture ? cursor : eventCount)
    let shown = topMilestones(in: places) { $0.mark.importance }
    let markers = shown.map { TimelineView.Marker(event: $0.event, kind: $0.kind.mark) }
    var view = TimelineView(eventCount: eventCount, cursor: cursor, milestones: markers, resolution: resolution) { marker in
      milestones(in: marker.event...marker.event).last { $0.kind.mark == marker.kind }.map(label) ?? ""
    }
    view.branch = branches.count > 1 ? branches[branch].name : nil
    return view
  }

  /// Returns a short label for the most important milestone of an event, such as `S1 elected`.
  package func milestoneLabel(of event: Int) -> String? {
    milestones(in: event...event).max { $0.kind.mark.importance < $1.kind.mark.importance }.map(label)
  }

  private func label(of milestone: Milestone) -> String {
    func short(_ value: EntryValue) -> String { ValueLabels.label(of: value.displayText, length: Self.valueLengthMax) }
    switch milestone.development {
    case .violation: return "violation"
    case .proposed(_, let values): return "\(values.last.map(short) ?? "value") proposed"
    case .readAsked: return "read"
    case .crashed(let node): return "\(nodeName(node)) crashed"
    case .restarted(let node): return "\(nodeName(node)) restarted"
    case .linksCut:
      guard case .cut(let links)? = input(of: milestone.event), splitsCluster(links) else { return "link cut" }
      return "partition"
    case .networkHealed: return "healed"
    case .acted(let kind): return kind.actionLabel
    case .lost(_, let value): return "\(short(value)) lost"
    case .chosen: return "decision"
    case .committed(_, let value, _): return "\(short(value)) committed"
    case .recommitted(_, _, let value), .duplicated(_, let value, _): return "\(short(value)) again"
    case .countedDirectly: return "direct commit"
    case .retried(_, let value, _, _): return "\(short(value)) retried"
    case .moved(_, let value, _, _): return "\(short(value)) moved"
    case .readAnswered: return "read answered"
    case .elected(let node, _): return "\(nodeName(node)) elected"
    case .voteSplit: return "split vote"
    case .candidacyFailed(let node, _): return "\(nodeName(node)) not elected"
    case .steppedDown(let node, _, _): return "\(nodeName(node)) stepped down"
    case .truncated(let node, _, _, _, _): return "\(nodeName(node)) truncated"
    case .replaced: return "replaced"
    case .installedSnapshot: return "snapshot"
    case .caughtUp(let node, _): return "\(nodeName(node)) caught up"
    case .membershipChanged: return "membership"
    }
  }

  private static let valueLengthMax: Int = 10
}

extension ChangeKind {
  package var mark: TimelineView.Kind {
    switch self {
    case .violation: .violation
    case .request, .command, .read: .request
    case .fault: .fault
    case .heal: .heal
    case .snapshot: .snapshot
    case .loss: .loss
    case .decision, .recovery: .decision
    case .commitFast: .fastCommit
    case .commitClassic: .classicCommit
    case .directCommit: .directCommit
    case .election: .election
    case .setback, .retry: .setback
    case .replacement: .replacement
    case .repair: .repair
    case .membership: .membership
    }
  }

  fileprivate var actionLabel: String {
    switch self {
    case .fault: "fault"
    case .heal: "repair"
    case .snapshot: "snapshot"
    default: "command"
    }
  }
}
