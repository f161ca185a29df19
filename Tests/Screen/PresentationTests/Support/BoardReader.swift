import Raft
import TerminalUI

/// Reads a board's messages from its cells alone, by following the wires as a person would.
struct BoardReader {
  struct Wire: Hashable {
    var kind: MessageKind
    var from: NodeID
    /// Nil for a proposer's own vote, which goes to whichever node it takes for the leader.
    var to: NodeID?
    /// Nil for that vote too.
    var fate: String?
  }

  struct DrawnFan {
    var x: Int
    var label: String
    var wires: [Wire] = []
    /// What stands at each sender, and after each arrowhead.
    var answers: [NodeID: String] = [:]
    var remarks: [NodeID: String] = [:]
  }

  struct Unreadable: Error {
    let reason: String
  }

  private let buffer: CellBuffer
  private let rows: [[Character]]
  private(set) var nodes: [(id: NodeID, y: Int)] = []
  private var nodesX = 0

  private static let fates = [("▶", "arrived"), ("▷", "in flight"), ("ø", "blocked"), ("lost", "lost"), ("held", "held")]
  /// A label that begins with another comes first.
  private static let kinds: [(String, MessageKind)] = [
    ("propose", .fastProposal), ("elect", .vote), ("vote, ack", .fastVote),
    ("forward", .propose), ("vote reply", .voteResponse), ("vote", .fastVote), ("abstain", .fastVote),
    ("ask for value", .fastVote), ("append", .append), ("ack", .appendResponse), ("reject", .appendResponse),
    ("reply term", .appendResponse), ("election reply", .voteResponse), ("request vote", .vote), ("pre-vote reply", .preVoteResponse),
    ("pre-vote", .preVote),
    ("heartbeat reply", .heartbeatResponse), ("heartbeat", .heartbeat), ("snapshot", .snapshot), ("read request", .readIndex),
    ("read reply", .readIndexResponse), ("campaign now", .timeoutNow), ("transfer", .transferLeader),
  ]

  init(_ buffer: CellBuffer) {
    self.buffer = buffer
    rows = (0..<buffer.size.height).map { buffer.row($0).map(\.character) }
    for (y, row) in rows.enumerated().dropFirst(Self.top) {
      if "─╭".contains(row[0]) || "━●•".contains(row[1]) || String(row).contains("✓ committed") { break }
      guard let name = String(row.prefix(5)).prefixMatch(of: /\sS(\d+)[\s…┃]/), let id = NodeID(name.1) else { continue }
      nodes.append((id, y))
      // The label has a background, which no text among the messages has across a node's name.
      let label = row.indices.dropFirst(4).first { x in
        let style = buffer[x, y].style
        return row[x...].starts(with: "S\(id)") && (style.surface != nil || style.role == .selection || style.attributes.contains(.reverse))
      }
      nodesX = (label ?? 1) - 1
    }
  }

  /// The status line and the headline come first.
  private static let top = 3

  private var header: Range<Int> { Self.top..<max(nodes.first?.y ?? 0, Self.top) }

  /// The number of messages that the board says it has left out.
  var leftOutCount: Int {
    let line = String(rows[Self.top]) + "\n" + String(rows[(nodes.last?.y ?? 0) + 1].prefix(nodesX + 19))
    let groups = /not drawn: \d+ [a-z-]+(?: [a-z]+)?(?:, \d+ [a-z-]+(?: [a-z]+)?)*|\d+ more/
    guard let list = line.firstMatch(of: groups)?.0 else { return 0 }
    return list.matches(of: /\b(\d+) ([a-z]+)/).filter { !$0.2.hasPrefix("tall") }.compactMap { Int($0.1) }.reduce(0, +)
  }

  func fans() throws -> [DrawnFan] {
    var fans: [DrawnFan] = []
    for x in 0..<nodesX {
      guard let top = nodes.first(where: { "╭╮".contains(rows[$0.y][x]) }) else { continue }
      guard let bottom = nodes.first(where: { "╰╯".contains(rows[$0.y][x]) }), top.y < bottom.y,
        (top.y + 1..<bottom.y).allSatisfy({ "│├┤╍".contains(rows[$0][x]) })
      else { throw Unreadable(reason: "the trunk at \(x) is broken") }
      fans.append(try fan(withTrunkAt: x))
    }
    return fans
  }

  private func fan(withTrunkAt trunk: Int) throws -> DrawnFan {
    let senders = nodes.filter { "╮┤╯".contains(rows[$0.y][trunk]) }
    let receivers = nodes.filter { "╭├╰".contains(rows[$0.y][trunk]) }
    guard min(senders.count, receivers.count) == 1 else { throw Unreadable(reason: "the fan at \(trunk) is ambiguous") }
    var fan = try label(before: trunk)
    guard let kind = Self.kinds.first(where: { (fan.label + " ").hasPrefix($0.0 + " ") })?.1 else {
      throw Unreadable(reason: "‘\(fan.label)’ names no kind")
    }
    for receiver in receivers {
      let end = String(rows[receiver.y][trunk + 1..<nodesX].drop { $0 == "─" })
      guard let (mark, fate) = Self.fates.first(where: { end.hasPrefix($0.0) }) else { throw Unreadable(reason: "no fate in ‘\(end)’") }
      let beside = end.dropFirst(mark.count).prefix { !"┄…┃─".contains($0) }.split(separator: " ").joined(separator: " ")
      let below = rows[receiver.y + 1]
      let start = trunk + (below[trunk + 1] == "↑" ? 2 : 1)
      let isDeed = below[start].isLetter && !nodes.contains { $0.y == receiver.y + 1 }
      let hasOwnStart = !below[trunk].isLetter && buffer[start, receiver.y + 1].style.role != .dim
      fan.remarks[receiver.id] = isDeed && hasOwnStart ? phrase(x: start, y: receiver.y + 1) : beside
      fan.wires += senders.map { sender in
        let isAck = String(rows[sender.y][fan.x..<trunk]).hasPrefix("ack─")
        return Wire(kind: isAck ? .appendResponse : kind, from: sender.id, to: receiver.id, fate: fate)
      }
    }
    for sender in senders {
      // If two labels had run together, the one that was found would start left of this sender.
      let arm = String(rows[sender.y][fan.x..<trunk])
      guard let answer = arm.wholeMatch(of: /([^─┄│]*)─+/)?.1 else { throw Unreadable(reason: "‘\(arm)’ is no sender") }
      fan.answers[sender.id] = String(answer)
    }
    if fan.label.hasSuffix("+commit") { fan.wires += fan.wires }
    if fan.label.hasSuffix("+vote") { fan.wires.append(Wire(kind: .fastVote, from: senders[0].id)) }
    return fan
  }

  /// The nearest label to the left. Rivals may share its first line.
  private func label(before trunk: Int) throws -> DrawnFan {
    let y = header.upperBound - 2
    func start(in y: Int) -> Int? {
      (1..<trunk).last { x in !" │".contains(rows[y][x]) && (buffer[x - 1, y].style != buffer[x, y].style || isSharedKind(x: x, y: y)) }
    }
    guard let x = start(in: y) else { throw Unreadable(reason: "the fan at \(trunk) has no label") }
    // One of the values has the colour of plain text, but two rivals never have.
    let hasColouredName = (x..<min(trunk + 5, nodesX)).contains { rows[y + 1][$0].isLetter && buffer[$0, y + 1].style.role != .text }
    if isSharedKind(x: x, y: y), hasColouredName, let own = start(in: y + 1) {
      return DrawnFan(x: own, label: String(rows[y][x...].prefix { $0 != " " && $0 != "│" }) + " " + phrase(x: own, y: y + 1))
    }
    return DrawnFan(x: x, label: [y, y + 1].filter { rows[$0][x] != " " }.map { phrase(x: x, y: $0) }.joined(separator: " "))
  }

  private func isSharedKind(x: Int, y: Int) -> Bool { buffer[x, y].style == .text && " │".contains(rows[y][x - 1]) }

  /// The text that goes on in one style.
  private func phrase(x: Int, y: Int) -> String {
    let text = String((x..<buffer.size.width).prefix { buffer[$0, y].style == buffer[x, y].style }.map { rows[y][$0] })
    return String(text.split(separator: /\s\s/).first ?? "")
  }
}
