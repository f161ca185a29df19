import Raft
import RaftRecording

/// A kind of temporary fault that `fastraft chaos` injects into real nodes.
enum ChaosFault: String, CaseIterable {
  case blockedAcknowledgements = "the leader receives no acknowledgements or votes"
  case crash = "a process is killed"
  case isolation = "a node is cut off"
  case pause = "a process is paused"
  case deafness = "a node receives no messages"
  case transfer = "leadership is transferred"
  case stall = "a disk stalls"
  case loss = "links lose and delay messages"
  case failure = "a disk fails"
  case hold = "messages are held back and arrive late"
  case blockedAppends = "appends are blocked, and then their sender is killed"
  case uninformedLeaderCrash = "the leader receives no acknowledgements or votes, and then is killed"
  case blackout = "all processes are killed"
  case lostDirectory = "a node starts with an empty directory"
  case damagedLog = "a node starts with a damaged log"
  case copiedDirectory = "a node starts from an old copy of its directory"
  case missingFile = "a node starts without its log or its snapshot"
  case slowLink = "a node catches up over a slow link"
  case unreachableMember = "an unreachable member is added while a node is down"

  /// Whether the fault is meant only for the leader.
  var targetsLeader: Bool { self == .blockedAcknowledgements || self == .uninformedLeaderCrash }

  /// Returns the commands that inject this fault at `node`, and the commands that heal it.
  func commands(at node: NodeID, of all: [NodeID]) -> (start: [FaultCommand], end: [FaultCommand]) {
    let others = all.filter { $0 != node }
    let outgoing = others.map { FaultCommand.Direction(from: node, to: $0) }
    let incoming = others.map { FaultCommand.Direction(from: $0, to: node) }
    let restart: [FaultCommand] = [.node(node, .crash), .node(node, .restart)]
    let blockResponses: [FaultCommand] = [.links(incoming, .block(.appendResponse, true)), .links(incoming, .block(.fastVote, true))]
    return switch self {
    // Followers still commit directly, and heartbeats still confirm reads. So the leader must hold its reads (rule E6.4), and the next
    // leader must keep entries that no leader knew to be committed.
    case .blockedAcknowledgements: (blockResponses, [.heal])
    case .uninformedLeaderCrash: (blockResponses, restart + [.heal])
    case .crash, .lostDirectory, .damagedLog, .missingFile, .unreachableMember: ([.node(node, .crash)], [.node(node, .restart)])
    case .copiedDirectory: ([.node(node, .pause)], [.node(node, .restart)])
    // The delay is longer than an election timeout, and than the shortest wait before a snapshot chunk is requested again.
    case .slowLink: ([.node(node, .crash), .links(incoming, .latency(milliseconds: 1200))], [.heal])
    case .isolation: ([.links(outgoing + incoming, .cut(true))], [.heal])
    case .pause: ([.node(node, .pause)], [.node(node, .resume)])
    case .deafness: ([.links(incoming, .cut(true))], [.heal])
    case .transfer: ([.node(others[0], .transfer)], [])
    case .stall: ([.node(node, .stall(true))], [.node(node, .stall(false))])
    case .loss: ([.links(outgoing + incoming, .loss(percent: 30)), .links(outgoing, .latency(milliseconds: 80))], [.heal])
    case .failure: ([.node(node, .fail)], restart)
    case .hold: ([.links(outgoing, .hold(true))], [.heal])
    // With appends blocked, the leader still commits on the fast track but cannot tell its followers, so the next leader must recover those
    // entries.
    case .blockedAppends: ([.links(outgoing, .block(.append, true))], restart + [.heal])
    case .blackout: (all.map { .node($0, .crash) }, all.map { .node($0, .restart) })
    }
  }
}
