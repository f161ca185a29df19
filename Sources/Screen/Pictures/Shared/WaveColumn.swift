import ClusterView
import Raft

/// One column of a board's messages: a fan with its rivals, or what some nodes did on their own.
struct WaveColumn: Sendable {
  /// How much the column matters when not all fit. Most important first.
  enum Rank: Comparable {
    case selected
    /// The text is about it, or the subject waits for it.
    case essential
    case news
    /// It cannot change the outcome.
    case aside
  }

  var fans: [Fan] = []
  /// At most one for each node.
  var notes: [BoardNote] = []
  var rank: Rank = .news
  /// Which of a request's delays the column is, counted from 1.
  var delay: Int?
  var isAfterTimer: Bool = false
  /// Whether a column on its left has made room for a newer one.
  var followsGap: Bool = false
  /// False if making room for the reason of a refusal would move an arrow that has arrived.
  var makesRoomForReasons: Bool = true
  /// How often each node has sent the column's messages again.
  var repeatCounts: [NodeID: Int] = [:]
  /// The numbers of the commit notices that share the column.
  var notices: [Int] = []

  /// The event in which the column began.
  var start: Int { fans.first?.first.sentIn ?? notes.first?.event ?? 0 }

  /// The last event in which one of its messages moved, or one of its nodes did something.
  var end: Int { (fans.flatMap { $0.wires }.map { $0.message.lastMove } + notes.map { $0.event }).max() ?? 0 }

  var isInFlight: Bool { fans.contains { $0.has(.inFlight) || $0.has(.held) } }

  var withoutNumber: WaveColumn { WaveColumn(fans: fans, notes: notes, rank: rank, isAfterTimer: isAfterTimer) }

  /// A column for each rival.
  var apart: [WaveColumn] { fans.count > 1 ? fans.map { WaveColumn(fans: [$0], rank: rank) } : [self] }

  /// The rivals, divided so that the arrows on each row stand in the order of their arrival.
  var inArrivalOrder: WaveColumn {
    guard fans.count > 1 else { return self }
    var rest = fans
    var column = self
    column.fans = []
    while !rest.isEmpty {
      // A sender has its own value first, so its fan begins left of any arrow that comes to it later.
      let unbegun = rest.filter { fan in !column.fans.contains { $0.first.from == fan.first.from } }
      func isNext(_ message: MessageView) -> Bool {
        let followsSend = unbegun.contains { $0.first.from == message.to && $0.first.sentIn < message.endedIn ?? .max }
        return !followsSend && !rest.contains { $0.reaches(before: message) }
      }
      let firsts = rest.map { fan in fan.wires.filter { isNext($0.message) } }
      guard let position = firsts.firstIndex(where: { !$0.isEmpty }) else { return self }
      var part = rest[position]
      part.wires = firsts[position]
      let links = part.wires.map { $0.message.link }
      part.riders.removeAll { !links.contains($0.link) }
      column.fans.append(part)
      rest[position].wires.removeAll { links.contains($0.message.link) }
      rest[position].riders.removeAll { links.contains($0.link) }
      rest.removeAll { $0.wires.isEmpty }
    }
    return column
  }

  /// Puts notes into as few columns as keep each node's in order.
  static func packing(_ notes: [BoardNote]) -> [WaveColumn] {
    var columns: [WaveColumn] = []
    for note in notes {
      let own = columns.last?.notes.first { $0.node == note.node }
      if own?.text == note.text { continue }
      if columns.isEmpty || own != nil { columns.append(WaveColumn()) }
      columns[columns.count - 1].notes.append(note)
    }
    return columns
  }
}

extension Fan {
  /// Whether one of these messages reaches a node before another message does. One in flight is expected when it is due.
  fileprivate func reaches(before other: MessageView) -> Bool {
    guard let order = other.arrivalOrder else { return false }
    return wires.contains { wire in
      guard wire.message.to == other.to, let own = wire.message.arrivalOrder else { return false }
      return own < order
    }
  }
}

extension MessageView {
  /// The event of its arrival or, if it was stopped, of its sending. `Int.max` while it is on its way.
  var lastMove: Int {
    if status == .inFlight || status == .held { return .max }
    return status == .received ? endedIn ?? sentIn : sentIn
  }

  fileprivate var arrivalOrder: (event: Int, due: UInt64)? {
    if status == .received { return (endedIn ?? 0, 0) }
    return status == .inFlight ? (.max, flight?.upperBound ?? 0) : nil
  }
}
