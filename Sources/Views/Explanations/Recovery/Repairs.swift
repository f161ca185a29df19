import Raft
import Simulation

/// The repairs without which an election cannot be won.
struct Repairs: Hashable, Sendable {
  private var restarts: [NodeID] = []
  private var stalledDisks: [NodeID] = []
  private var pausedApplications: [NodeID] = []
  private var healsNetwork: Bool = false

  init(of faults: [Fault]) {
    for fault in faults {
      switch fault {
      case .down(let node), .armedCrash(let node): restarts.append(node)
      // A crash ends the stall.
      case .stalledDisk(let node): if !faults.contains(.armedCrash(node)) { stalledDisks.append(node) }
      case .pausedApplication(let node): pausedApplications.append(node)
      // A link that loses only some messages lets an election through sooner or later.
      case .lossy(_, let percent) where percent < 100: break
      default: healsNetwork = true
      }
    }
  }

  var count: Int { restarts.count + stalledDisks.count + pausedApplications.count + (healsNetwork ? 1 : 0) }

  /// For example `if S1 restarts and the network heals`. Nil if nothing has to be repaired.
  var condition: String? {
    var parts = restarts.isEmpty ? [] : ["\(nodeNames(restarts)) \(restarts.count == 1 ? "restarts" : "restart")"]
    parts += stalledDisks.map { "\(nodeName($0))'s disk resumes" }
    parts += pausedApplications.map { "\(nodeName($0))'s application resumes" }
    if healsNetwork { parts.append("the network heals") }
    return parts.isEmpty ? nil : "if " + parts.joined(separator: " and ")
  }
}
