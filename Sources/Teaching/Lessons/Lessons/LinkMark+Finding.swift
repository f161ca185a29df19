import ClusterView
import Explanations
import Raft
import Runs
import Simulation

extension LinkMark {
  private init(kind: Kind, on link: Link, event: Int) { self.init(kind: kind, link: NodeLink(from: link.from, to: link.to), event: event) }

  /// Marks the links on which a page's commands drop messages, and nothing gets through.
  static func losses(in records: [EventRecord]) -> [LinkMark] {
    // A mark on the way back would make a message that arrived look lost.
    var excluded = Set(records.compactMap { $0.delivered?.link }.flatMap { [$0, $0.reversed] })
    var marks: [LinkMark] = []
    for record in records {
      guard case .drop = record.input else { continue }
      for message in record.lostMessages where excluded.insert(message.link).inserted {
        marks.append(LinkMark(kind: .loss, on: message.link, event: record.number))
      }
    }
    return marks
  }

  /// Marks each of the leader's links with its latency.
  static func latencies(in cluster: Cluster) -> [LinkMark] {
    cluster.leaderLinks.map { link in
      LinkMark(kind: .latency(PageReadouts.milliseconds(cluster.latency(on: link))), on: link, event: cluster.eventCount)
    }
  }
}

extension EventRecord {
  var lostMessages: [InFlightMessage] {
    facts.compactMap { fact in
      switch fact {
      case .dropped(let message), .lost(let message, _): message
      default: nil
      }
    }
  }
}
