import Raft
import RaftExplanation
import RaftSession
import RaftSimulation
import TextFormats

/// Writes a run as a log that can be uploaded to ShiViz. Two lines of settings are followed by two lines per event:
///
/// ```
/// receives MsgFastVote #17 from S3: ‘x’ at index 2, term 1
/// S1 {"S1":12, "S3":4}
/// ```
///
/// The second line has the host and its vector clock. Events that belong to no node, such as cutting a link, are on the host `network`.
public enum ShiVizExport {
  public static func text(of run: Run, names: MessageNames = .etcd) -> String {
    var replay: RunReplay = RunReplay(run)
    var writer: ShiVizWriter = ShiVizWriter()
    names.render { while let event = replay.next() { writer.write(event) } }
    return writer.text
  }
}

private struct ShiVizWriter {
  /// A vector clock, keyed by host. Host 0 is the network, and any other host is the node with that ID.
  private typealias Clock = [Int: Int]

  private(set) var text: String = ShiVizText.header
  private var clocks: [Int: Clock] = [:]
  /// For each host, its clock after each of its events.
  private var history: [Int: [(event: Int, clock: Clock)]] = [:]

  mutating func write(_ event: RunReplay.Event) {
    for (position, group) in Self.groupedByHost(event.lines).enumerated() {
      if position == 0, case .delivered(let item)? = event.record.facts.first { mergeSenderClock(of: item) }
      var clock: Clock = clocks[group.host] ?? [:]
      clock[group.host, default: 0] += 1
      clocks[group.host] = clock
      history[group.host, default: []].append((event.record.number, clock))
      text += "\(ShiVizText.escaped(group.text))\n\(Self.name(group.host)) \(Self.json(clock))\n"
    }
  }

  /// Merges an event's lines by host, so that everything a node did in the event becomes a single ShiViz event.
  private static func groupedByHost(_ lines: [EventLine]) -> [(host: Int, text: String)] {
    var groups: [(host: Int, text: String)] = []
    for line in lines {
      let host: Int = Int(line.node ?? 0)
      if let known = groups.firstIndex(where: { $0.host == host }) {
        groups[known].text += "; " + line.text
      } else {
        groups.append((host, line.text))
      }
    }
    return groups
  }

  private mutating func mergeSenderClock(of item: InFlightMessage) {
    let receiver: Int = Int(item.message.to)
    guard let sent = history[Int(item.sender)]?.last(where: { $0.event <= item.sentByEvent })?.clock else { return }
    var clock = clocks[receiver, default: [:]]
    for (node, count) in sent where node != receiver { clock[node] = max(clock[node] ?? count, count) }
    clocks[receiver] = clock
  }

  private static func name(_ host: Int) -> String { host == 0 ? "network" : nodeName(NodeID(host)) }

  private static func json(_ clock: Clock) -> String {
    "{" + clock.sorted { $0.key < $1.key }.map { "\"\(name($0.key))\":\($0.value)" }.joined(separator: ", ") + "}"
  }
}
