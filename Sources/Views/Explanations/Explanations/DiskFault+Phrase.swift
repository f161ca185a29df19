import Raft
import Simulation
import TextFormats

extension [DiskFault] {
  /// Such as `the disks of S1 and S2 lied`.
  package var phrase: String {
    var clauses: [String] = []
    for isLie in [true, false] {
      let nodes = Set(filter { ($0.kind == .lied) == isLie }.map { $0.node }).sorted()
      if nodes.isEmpty { continue }
      let disks = nodes.count == 1 ? "\(nodeNames(nodes))'s disk" : "the disks of \(nodeNames(nodes))"
      let replaced = nodes.count == 1 ? "was replaced" : "were replaced"
      clauses.append("\(disks) \(isLie ? "lied" : replaced)")
    }
    return clauses.joined(separator: ", and ")
  }
}

extension DiskFault {
  func erased(_ index: LogIndex) -> Bool {
    let cutsLog = last < index && index <= lastBefore
    return cutsLog || lostSlots.contains { $0.index == index }
  }
}
