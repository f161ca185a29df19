import ClusterView
import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation

/// The rows of the terminal's sequence diagram for a range of events, with the time of each event.
package struct DiagramSource {
  package let view: ClusterView
  /// The rows in event order, excluding heartbeats and messages that were sent before the first event.
  let rows: [SequenceRow]
  package let firstEvent: Int
  package let times: [UInt64]
}

extension DiagramSource {
  /// Covers the events from `first` up to the cursor.
  package init(_ run: Run, from first: Int) {
    self.init(run, continuing: DiagramEvents(from: first))
  }

  init(_ run: Run, continuing start: DiagramEvents) {
    var events = start
    events.read(run)
    let first = events.first
    firstEvent = first
    view = run.clusterView(indexes: 1...1, history: events.history, pictures: .sequence)
    times = events.times
    let rows: [SequenceRow] = view.sequence.compactMap { (row: SequenceRow) -> SequenceRow? in
      guard let group = row.group else { return row }
      return group.messages.allSatisfy { $0.isRoutine } ? nil : group.filter { $0.sentIn >= first }.map(SequenceRow.messages)
    }
    self.rows = rows.indices.sorted { (rows[$0].firstEvent, $0) < (rows[$1].firstEvent, $1) }.map { rows[$0] }
  }

  func time(of event: Int) -> UInt64 { times[event - firstEvent] }

  var messages: [MessageView] { rows.compactMap { $0.group }.flatMap { $0.messages } }

  /// The latency of each delivered message, in microseconds.
  var durations: [UInt64] {
    messages.filter { $0.status == .received }.map { time(of: $0.endedIn ?? $0.sentIn) - time(of: $0.sentIn) }
  }

  var labelTimes: [UInt64] { rows.map { time(of: $0.firstEvent) } }

  /// The simulated times of all labels, sends and arrivals in the diagram.
  var drawnTimes: [UInt64] {
    let messages: [MessageView] = messages
    let arrivals: [Int] = messages.filter { $0.status == .received }.compactMap { $0.endedIn }
    return labelTimes + (messages.map { $0.sentIn } + arrivals).map(time(of:))
  }
}

extension SequenceRow {
  var firstEvent: Int {
    switch self {
    case .messages(let group): group.messages[0].sentIn
    case .note(let note): note.event
    }
  }
}
