import ClusterView
import Raft
import Runs
import Simulation

/// The pixel layout of a message diagram with a proportional time axis that runs downwards. The SVG and HTML exports share it.
package struct TimeDiagram: Hashable, Sendable {
  package struct Lane: Hashable, Sendable {
    package var name: String
    package var x: Int
    /// Whether the node is a leader after the last event.
    package var isLeader: Bool
  }

  /// The arrow for one message. If the message never arrives, the arrow stops short of the receiver.
  package struct Arrow: Hashable, Sendable {
    package var x1: Int
    package var y1: Int
    package var x2: Int
    package var y2: Int
    package var ink: SemanticColor
    package var status: MessageView.Status
    package var sentIn: Int
    package var endedIn: Int?
  }

  /// A short text drawn on one arrow of a broadcast or a set of replies.
  package struct Caption: Hashable, Sendable {
    package var x: Int
    package var y: Int
    package var text: String
    package var ink: SemanticColor
    package var event: Int
  }

  /// The text that describes a note or a group of messages. It is drawn to the right of the nodes' vertical lines.
  package struct Label: Hashable, Sendable {
    /// The vertical position that corresponds to the label's time. The text itself is drawn at `textY`, which is further down if earlier
    /// labels are in the way.
    package var y: Int
    package var textY: Int
    package var ink: SemanticColor
    package var text: String
    package var event: Int
    /// For a group of messages, a label such as `delay 2`. The number counts the message delays (network hops) since the client request or
    /// timeout that started the exchange.
    package var delay: String = ""
    /// For a group of messages, the senders and receivers.
    package var route: String = ""
    /// For a group of messages, the message kind.
    package var kind: String = ""
    /// For a group of messages, the number of the event in which the group's last message was sent.
    package var lastEvent: Int = 0
    /// The symbol for a note about a node. It is drawn on that node's vertical line, at `markX`.
    package var mark: String = ""
    package var markX: Int = 0
  }

  /// A section of a node's vertical line during which the node is down or has not joined yet.
  package struct Outage: Hashable, Sendable {
    package var x: Int
    package var y1: Int
    package var y2: Int
  }

  /// The width of the left margin that holds the time labels, in pixels.
  package static let gutter: Int = 76
  private static let laneWidth: Int = 66
  /// The width of one character in the labels' font, in pixels.
  private static let characterWidth: Double = 7.3

  package let axis: TimeAxis
  package let lanes: [Lane]
  package private(set) var arrows: [Arrow] = []
  package private(set) var captions: [Caption] = []
  package private(set) var labels: [Label] = []
  package private(set) var outages: [Outage] = []

  package var labelX: Int { (lanes.last?.x ?? Self.gutter) + 44 }

  package var width: Int {
    let lengths: [Int] = labels.map { [$0.delay, $0.route, $0.text, $0.kind].joined(separator: " ").count }
    return labelX + Int(Double(max(lengths.max() ?? 0, 40)) * Self.characterWidth) + 8
  }

  /// Lays out the messages that were sent from event `first` up to the cursor.
  package init(_ run: Run, from first: Int, names: MessageNames) {
    let source = DiagramSource(run, from: first)
    self.init(source, axis: Self.axis(for: [source], origin: 0), names: names)
  }

  /// Builds one time axis for several diagrams, so that they can be compared side by side.
  package static func axis(for sources: [DiagramSource], origin: UInt64) -> TimeAxis {
    let durations: [UInt64] = sources.flatMap { $0.durations }.filter { $0 > 0 }.sorted()
    return TimeAxis(
      times: Set(sources.flatMap { $0.drawnTimes }), labelTimes: sources.map { $0.labelTimes },
      delay: durations.isEmpty ? 10_000 : durations[durations.count / 2], origin: origin)
  }

  package init(_ source: DiagramSource, axis: TimeAxis, names: MessageNames) {
    self.axis = axis
    let nodes: [NodeView] = source.view.nodes
    let lanes: [Lane] = nodes.enumerated().map { (position: Int, node: NodeView) -> Lane in
      Lane(name: node.name, x: Self.gutter + 24 + position * Self.laneWidth, isLeader: node.role == .leader)
    }
    self.lanes = lanes
    let columns: [NodeID: Int] = Dictionary(uniqueKeysWithValues: zip(nodes.map { $0.id }, lanes.map { $0.x }))
    for row in source.rows {
      let y: Int = axis.y(at: source.time(of: row.firstEvent))
      let textY: Int = max(y, labels.last.map { $0.textY + TimeAxis.lineHeight } ?? 0)
      var label = Label(y: y, textY: textY, ink: .text, text: "", event: row.firstEvent)
      switch row {
      case .note(let note):
        label.ink = note.kind.look.ink
        label.text = note.text
        if let x = note.node.flatMap({ columns[$0] }) { (label.mark, label.markX) = (note.kind.look.mark, x) }
      case .messages(let group):
        label.ink = group.content.ink
        label.text = group.content.fullText
        if !group.content.isForeign { label.kind = names.name(of: group.content.kind) }
        label.delay = group.knownDelay.map { "delay \($0)" } ?? ""
        label.route = group.route(in: source.view)
        label.lastEvent = group.messages.map { $0.sentIn }.max() ?? 0
        addArrows(of: group, source, columns)
      }
      labels.append(label)
    }
    for (node, lane) in zip(nodes, lanes) { addOutages(of: node, x: lane.x, source) }
  }

  private mutating func addArrows(of group: MessageGroup, _ source: DiagramSource, _ columns: [NodeID: Int]) {
    var added: [Arrow] = []
    for message in group.messages {
      guard let from = columns[message.from], let to = columns[message.to] else { continue }
      let y: Int = axis.y(at: source.time(of: message.sentIn))
      var arrow = Arrow(
        x1: from, y1: y, x2: from + (to - from) * 3 / 5, y2: y + TimeAxis.delayHeight * 3 / 5, ink: message.content.ink,
        status: message.status, sentIn: message.sentIn, endedIn: message.endedIn)
      if message.status == .received, let event = message.endedIn { (arrow.x2, arrow.y2) = (to, axis.y(at: source.time(of: event))) }
      added.append(arrow)
    }
    arrows += added
    addCaption(group.content.summary, toOneOf: added.sorted { abs($0.x2 - $0.x1) > abs($1.x2 - $1.x1) })
  }

  /// Places a caption along one of the arrows, at the first position where it doesn't overlap a recently added caption. If no position is
  /// free, the caption is omitted, since the row's label also describes the messages.
  private mutating func addCaption(_ text: String, toOneOf arrows: [Arrow]) {
    for arrow in arrows {
      for percent in [50, 28, 72] {
        let x: Int = arrow.x1 + (arrow.x2 - arrow.x1) * percent / 100
        let y: Int = arrow.y1 + (arrow.y2 - arrow.y1) * percent / 100
        let isTaken: Bool = captions.suffix(12).contains { (other: Caption) -> Bool in
          abs(other.y - y) < 14 && Double(2 * abs(other.x - x)) < Double(other.text.count + text.count + 2) * Self.characterWidth
        }
        if isTaken { continue }
        captions.append(Caption(x: x, y: y, text: text, ink: arrow.ink, event: arrow.sentIn))
        return
      }
    }
  }

  private mutating func addOutages(of node: NodeView, x: Int, _ source: DiagramSource) {
    var start: Int = 0
    for case .note(let note) in source.rows where note.node == node.id {
      let y: Int = axis.y(at: source.time(of: note.event))
      if note.kind == .crash { start = y }
      if note.kind == .restart { outages.append(Outage(x: x, y1: start, y2: y)) }
    }
    if !node.isRunning { outages.append(Outage(x: x, y1: start, y2: axis.height)) }
  }
}
