import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TerminalUI

/// What happens, in letters of several rows: a value that is on its way or an election that runs; otherwise what has just happened, and at the
/// start who leads.
struct Banner {
  let run: Run
  @Boxed var view: ClusterView

  func draw(in rect: Rect, on canvas: inout Canvas) {
    guard !rect.isEmpty else { return }
    let room = rect.columns(1, count: rect.width - 2)
    let headline = standing ?? proposed ?? headline ?? leading
    BlockLetters(headline.text, Style(headline.role, .bold)).draw(in: room, glyphs: canvas.glyphs, on: &canvas.buffer)
  }

  private var leading: (text: String, role: StyleRole) {
    guard let leader = view.leader else { return ("no leader", .warning) }
    return ("\(nodeName(leader)) leads", .leader)
  }

  /// The last event that the timeline marks; 0 before the first.
  private var lastMilestone: Int { run.milestones.last { $0.event <= view.event }?.event ?? 0 }

  /// Who stands in an election that is not decided, unless something else has happened in this very event.
  private var standing: (text: String, role: StyleRole)? {
    guard lastMilestone < view.event else { return nil }
    for count in view.counts where count.outcome == .open {
      switch count.subject {
      case .election(let node, _): return ("\(nodeName(node)) stands", .candidate)
      case .preVote(let node, _): return ("\(nodeName(node)) asks", .candidate)
      case .entries, .read: continue
      }
    }
    return nil
  }

  /// What was proposed since the last milestone, a value or other members: what is counted now is not what was committed last.
  private var proposed: (text: String, role: StyleRole)? {
    let events = max(lastMilestone + 1, view.event - Self.eventsBackMax)..<view.event + 1
    for event in events.reversed() {
      switch run.input(of: event) {
      case .propose(_, let value), .put(_, _, let value):
        return ("\(value.prefix(Self.valueColumnsMax)) proposed", .selfApproved)
      case .member, .memberAt, .joint, .leaveJoint: return ("change proposed", .milestone)
      default: continue
      }
    }
    return nil
  }

  /// How far back a proposal is looked for.
  private static let eventsBackMax = 200
  /// How much of a value is written in letters that take five columns each.
  private static let valueColumnsMax = 6

  /// The last event that the timeline marks, in two or three words. It stays until something new begins.
  private var headline: (text: String, role: StyleRole)? {
    let event = lastMilestone
    guard event > 0 else { return nil }
    let kinds = run.milestones.filter { $0.event == event }.map(\.kind)
    let order: [MilestoneKind] = [
      .violation, .commitFast, .commitClassic, .recovery, .election, .decision, .membership, .fault, .heal, .snapshot,
    ]
    guard let kind = order.first(where: kinds.contains) else { return nil }
    let who = run.record(of: event).flatMap(Self.node).map(nodeName) ?? ""
    return switch kind {
    case .violation: ("unsafe", .error)
    case .commitFast: ("fast commit", .committedFast)
    case .commitClassic: ("commit", .committedClassic)
    case .recovery: ("\(who) recovers", .milestone)
    case .election: ("\(who) leads", .leader)
    case .decision: ("decided", .leaderApproved)
    case .membership: ("new members", .milestone)
    case .fault: (who.isEmpty ? "links cut" : "\(who) is down", .fault)
    case .heal: (who.isEmpty ? "links mended" : "\(who) is back", .text)
    case .snapshot: ("snapshot", .text)
    }
  }

  /// Whom an event is about, where it is about one node.
  private static func node(_ record: EventRecord) -> NodeID? {
    for fact in record.facts {
      switch fact {
      case .crashed(let node, _), .restarted(let node, _), .joined(let node), .decision(let node, .roleChanged(.leader, _, _)): return node
      default: break
      }
    }
    return nil
  }
}
