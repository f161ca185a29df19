import Raft
import RaftRecording

/// Something that goes wrong with real nodes for a while.
enum ChaosFault: String, CaseIterable {
  case crash = "a process is killed"
  case isolation = "a node is cut off"
  case pause = "a process is paused"
  case deafness = "a node hears nobody"
  case transfer = "the leadership is handed over"
  case stall = "a disk stalls"
  case loss = "links lose and delay messages"
  case failure = "a disk fails"
  case hold = "messages are held, and arrive late"
  case blockedAppends = "appends do not pass, and then their sender is killed"
  case blackout = "all processes are killed"

  /// The orders that begin it at a node, and those that end it.
  func orders(at node: NodeID, of all: [NodeID]) -> (beginning: [ClusterOrder], end: [ClusterOrder]) {
    let others = all.filter { $0 != node }
    let outgoing = others.map { ClusterOrder.Direction(from: node, to: $0) }
    let incoming = others.map { ClusterOrder.Direction(from: $0, to: node) }
    let anew: [ClusterOrder] = [.node(node, .crash), .node(node, .restart)]
    return switch self {
    case .crash: ([.node(node, .crash)], [.node(node, .restart)])
    case .isolation: ([.links(outgoing + incoming, .cut(true))], [.heal])
    case .pause: ([.node(node, .pause)], [.node(node, .resume)])
    case .deafness: ([.links(incoming, .cut(true))], [.heal])
    case .transfer: ([.node(others[0], .transfer)], [])
    case .stall: ([.node(node, .stall(true))], [.node(node, .stall(false))])
    case .loss: ([.links(outgoing + incoming, .loss(percent: 30)), .links(outgoing, .latency(milliseconds: 80))], [.heal])
    case .failure: ([.node(node, .fail)], anew)
    case .hold: ([.links(outgoing, .hold(true))], [.heal])
    // A leader still commits on the fast track then, and nobody hears of it: the next one has to recover that.
    case .blockedAppends: ([.links(outgoing, .block(.append, true))], anew + [.heal])
    case .blackout: (all.map { .node($0, .crash) }, all.map { .node($0, .restart) })
    }
  }
}
