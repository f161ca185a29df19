import Raft
import Runs
import Simulation
import TextFormats

extension Run {
  /// Describes each request that is neither answered nor lost, with what holds it up.
  ///
  /// - Returns: At most `countMax` descriptions, and the number of requests that were left out.
  package func waitingRequests(countMax: Int) -> (texts: [String], omittedCount: Int) {
    let records = cluster.requestHistory.records
    let open = records.indices.filter { records[$0].answer == nil && records[$0].loss == nil }
    let unrecorded = cluster.pendingProposals.filter { cluster.requestPosition(of: $0.entry) == nil }
    var finder = StatusFinder(cluster)
    var texts: [String] = []
    for position in open.prefix(countMax) {
      let record = records[position]
      let name = (record.isRead ? "The read of " : "") + record.value.phrase
      texts.append("\(name) at \(nodeName(record.node)) is \(finder.status(ofRequestAt: position).text).")
    }
    for proposal in unrecorded.prefix(countMax - texts.count) {
      let status = finder.status(of: proposal.entry, at: proposal.node)
      texts.append("\(proposal.value.phrase.asSentence) at \(nodeName(proposal.node)) is \(status.text).")
    }
    return (texts, open.count + unrecorded.count - texts.count)
  }
}
