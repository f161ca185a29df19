import ClusterView
import Raft
import TextFormats

extension TraceRun {
  private static let recentMessageCount: Int = 160

  /// The number of the message that an event sends or receives, if it is known.
  package func messageNumber(of step: Int) -> Int? {
    guard step > 0, replay.messages.ambiguousReceives[Int32(step - 1)] == nil, let message = replay.messages.message(at: Int32(step - 1))
    else { return nil }
    return replay.messages.messages.partitionPoint { $0.position > message.position }
  }

  /// Returns the number of the event that sends a message.
  package func step(ofMessage number: Int) -> Int { Int(replay.messages.messages[number - 1].position) + 1 }

  /// Returns views of the messages sent from step `first` through `step`. If `first` is nil, returns only the most recent messages, plus
  /// the message that ``currentMessage(at:)`` returns. Messages are numbered from 1 in the order in which they were sent.
  func messageViews(at step: Int, from first: Int?) -> [MessageView] {
    let all: PagedArray<TraceMessage> = replay.messages.messages
    let end: Int = all.partitionPoint { $0.position >= step }
    let start: Int = first.map { first in all.partitionPoint { $0.position >= first - 1 } } ?? max(end - Self.recentMessageCount, 0)
    var numbers: [Int] = Array(min(start, end)..<end)
    // Always include the current message, however long ago it was sent: a delayed message is often the cause of a bug.
    if first == nil, let number = currentMessage(at: step), number <= start { numbers.insert(number - 1, at: 0) }
    let current: Int? = currentMessage(at: step)
    var views: [MessageView] = []
    var bursts: [Node: (line: Int, step: Int)] = [:]
    var latestOnLink: [[Node]: Int] = [:]
    for number in numbers where all[number].from != all[number].to {
      let message: TraceMessage = all[number]
      let line: Int = replay[message.from].line(at: Int(message.position))
      var view = MessageView(
        number: number + 1, from: Self.id(message.from), to: Self.id(message.to), content: content(of: message))
      // Draw consecutive sends by one node as a single broadcast.
      view.sentIn = bursts[message.from].flatMap { $0.line == line - 1 ? $0.step : nil } ?? Int(message.position) + 1
      bursts[message.from] = (line, view.sentIn)
      view.delay = message.kind?.isResponse == true ? 2 : 1
      view.shownDelay = view.delay
      view.isRoutine = view.number != current && isRoutine(message, sentAt: line)
      if let received = message.receivedAt, received < step {
        (view.status, view.endedIn) = (.received, max(Int(received) + 1, view.sentIn))
      } else if message.isAmbiguous || message.report.id == nil || !replay[message.to].reported.contains(.receive) {
        view.status = .unknown
      }
      // A message that never arrives is shown as lost once a later one is sent on the same link.
      if let earlier = latestOnLink.updateValue(views.count, forKey: [message.from, message.to]), views[earlier].status == .inFlight,
        all[views[earlier].number - 1].receivedAt == nil, replay.isComplete
      {
        views[earlier].status = .lost
        views[earlier].endedIn = view.sentIn
      }
      views.append(view)
    }
    return views
  }

  /// Returns the message that the event at `step` sends or receives. For any other kind of event, returns the last message that the event's
  /// node received.
  package func currentMessage(at step: Int) -> Int? {
    guard step > 0, let (node, line) = nodeLine(of: step) else { return nil }
    let isMessage: Bool = replay[node].lines[line].kind == .receive || replay[node].lines[line].kind == .send
    let receive: Int? = isMessage ? nil : replay[node].nearest(.receive, from: line, direction: -1)
    let number: Int? = messageNumber(of: step) ?? receive.flatMap { messageNumber(of: Int(replay[node].lines[$0].position) + 1) }
    return number.flatMap { self.step(ofMessage: $0) <= step ? $0 : nil }
  }

  /// Whether the message is a heartbeat that changed nothing, or the reply to one.
  private func isRoutine(_ message: TraceMessage, sentAt line: Int) -> Bool {
    func isHeartbeat(_ message: TraceMessage?) -> Bool {
      message?.kind == .heartbeat || (message?.kind == .append && message?.details.entryCount == 0)
    }
    if message.kind == .heartbeatResponse { return true }
    if message.kind == .appendResponse {
      return message.details.success == true && line > 0 && replay[message.from].lines[line - 1].kind == .receive
        && isHeartbeat(replay.message(message.from, at: line - 1))
    }
    guard isHeartbeat(message), let received = message.receivedAt else { return isHeartbeat(message) }
    let history: NodeHistory = replay[message.to]
    let next: Int = history.line(at: Int(received)) + 1
    return next == history.lines.count || history.lines[next].kind == .send || history.lines[next].kind == .receive
  }
}
