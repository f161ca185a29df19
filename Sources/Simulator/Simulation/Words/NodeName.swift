import Raft

/// Returns a node's display name, such as `S3`.
package func nodeName(_ id: NodeID) -> String { "S\(id)" }

/// Formats a list of nodes in the given order: `S1, S2 and S5`.
package func nodeNames(_ ids: [NodeID]) -> String {
  let names = ids.map(nodeName)
  guard let last = names.last, names.count > 1 else { return names.first ?? "nobody" }
  return names.dropLast().joined(separator: ", ") + " and " + last
}
