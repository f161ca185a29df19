import ClusterView
import Explanations
import Raft
import Runs
import Simulation

extension Run {
  /// More messages than the widest board can draw.
  package static let boardMessageCountMax: Int = 300
  /// How many of the newest requests, and of the last to be decided, can number the waves.
  private static let numberedRequestCount: Int = 4

  /// Adds the waves and their numbers.
  ///
  /// - Parameter ended: The views of the history's messages.
  func addBoard(to view: inout ClusterView, ended: [MessageView], _ history: BoardHistory, _ values: ValueNames) {
    let cluster = cluster
    var builder = MessageViewBuilder(values: values, cluster: cluster)
    let idleHeartbeats = latestHeartbeats.filter { latest in
      !history.heartbeats.contains { $0.event == latest.event }
    }
    var messages = (history.heartbeats + idleHeartbeats).map { builder.view(of: $0) }
    messages += ended[max(ended.count - Self.boardMessageCountMax, 0)...]
    messages += view.messages.prefix(Self.boardMessageCountMax)
    view.waves = Wave.waves(of: messages, notes: history.notes(values))

    let newest = (0..<requestCount).suffix(Self.numberedRequestCount)
    let requests = Set(history.requests.suffix(Self.numberedRequestCount)).union(newest)
    view.requestDelays = requests.sorted().map { cluster.delays(ofRequestAt: $0, values) }
  }

  /// What has ended of the last round of heartbeats, if nothing else has happened since.
  private var latestHeartbeats: [MessageHistory.EndedMessage] {
    let inFlight = cluster.network.messages.last { $0.isHeartbeat && $0.message.kind == .heartbeat }
    // A round has two messages for each follower, and a few ticks may have followed it.
    var start = max(cursor - 3 * cluster.nodes.count, inFlight?.sentByEvent ?? 0)
    var found: [MessageHistory.EndedMessage] = []
    var event = cursor
    while event > start, let record = record(of: event) {
      event -= 1
      guard let heartbeat = record.endedHeartbeat else { continue }
      found.append(heartbeat)
      if heartbeat.item.message.kind == .heartbeat { start = max(start, heartbeat.item.sentByEvent) }
    }
    // Half a round would look like a loss.
    let isWhole = inFlight != nil || found.contains { $0.item.message.kind == .heartbeat && $0.item.sentByEvent == start }
    return isWhole ? found : []
  }
}

extension Cluster {
  package func delays(ofRequestAt position: Int, _ values: ValueNames) -> RequestDelays {
    let request = requestHistory.records[position]
    let label = request.label(values.label(request.value.displayText))
    var delays = RequestDelays(position: position, label: label, event: request.event)
    delays.index = request.index
    delays.commitEvent = request.commit?.event
    delays.answerEvent = request.answer?.event
    delays.isWaiting = request.answer == nil && request.loss == nil
    let path = requestHistory.wait(ofRequestAt: position, in: self)
    delays.arrivals = path.steps.filter { $0.message != nil }.map { $0.event }
    var count = 0
    for step in path.steps {
      if step.message == nil { delays.delaysAfterTimer.append(count + 1) } else { count += 1 }
    }
    return delays
  }
}
