import ClusterView
import Explanations
import Raft
import Runs
import Simulation

extension Run {
  /// The number of writes and reads that clients have made up to the cursor.
  package var requestCount: Int { cluster.requestHistory.records.count }

  package var hasCommittedRequest: Bool { cluster.requestHistory.records.contains { $0.commit != nil } }

  /// What has become of some requests, which are counted from 0 in the order in which they were made.
  package func results(_ positions: Range<Int>) -> [RequestResult] {
    let shown = positions.clamped(to: 0..<requestCount)
    let builders = shown.map { ResultBuilder(cluster: cluster, position: $0) }
    var finder = StatusFinder(cluster)
    let labels = ValueLabels(builders.map { $0.request.value.displayText }, length: ValueNames.labelLength)
    return builders.map { builder in
      let label = builder.request.label(labels[builder.request.value.displayText])
      let status = finder.status(ofRequestAt: builder.position)
      return builder.result(label: label, status: status, pause: pauseText(ofRequestAt: builder.position))
    }
  }

  /// The positions of the latest unanswered requests, and then of those that waited longest for their answers.
  package func slowestRequests(countMax: Int) -> [Int] {
    let waits = cluster.requestHistory.records.map { record in record.answer.map { $0.time - record.time } }
    let unanswered = waits.indices.filter { waits[$0] == nil }.suffix(countMax / 2)
    let answered = waits.indices.filter { waits[$0] != nil }.sorted { (waits[$0] ?? 0, $1) > (waits[$1] ?? 0, $0) }
    return Array(unanswered) + answered.prefix(countMax - unanswered.count)
  }

  /// Reads the record of every request.
  package var resultSummary: ResultSummary { resultSummary(reusing: AnsweredResults()) }

  package func resultSummary(reusing answered: AnsweredResults) -> ResultSummary {
    var answered = answered
    answered.update(for: self)
    return answered.summary(of: self)
  }

  package func add(_ part: ClusterView.Part, to view: inout ClusterView) {
    switch part {
    case .results(let positions): view.results = results(positions)
    case .resultSummary: view.resultSummary = resultSummary
    case .stores: view.stores = storesView
    }
  }

  /// The results of the requests that were answered after an event.
  package func results(answeredAfter event: Int) -> [RequestResult] {
    let records = cluster.requestHistory.records
    guard event < cursor else { return [] }
    // Read whichever are fewer, the events or the requests.
    let positions: [Int] =
      cursor - event < records.count
      ? self.records(event + 1...cursor).flatMap { $0.answeredRequests }.sorted()
      : records.indices.filter { records[$0].answer?.event ?? 0 > event }
    return positions.flatMap { results($0..<$0 + 1) }
  }

  package func result(of write: RequestID) -> RequestResult? {
    cluster.requestHistory.records.lastIndex { $0.subject == .write(write) }.flatMap { results($0..<$0 + 1).first }
  }
}

extension Cluster {
  /// How many of the latest requests are searched for each node's client.
  fileprivate static let recentRequestCount: Int = 64

  package func request(of commit: CommitRecord) -> RequestRecord? { commit.requestPosition.map { requestHistory.records[$0] } }

  /// A stale leader keeps its client waiting for a value that can no longer commit, unless the client's node has given up.
  private func isStillAwaited(_ request: RequestRecord) -> Bool {
    if case .expired? = request.mishap?.cause { return false }
    return running(request.node)?.replica.log.entry(at: request.index).map(TrackedRequest(request).isCopy) == true
  }

  /// The client to draw at each node: one that is waiting, or else one whose request ended since the latest request was made.
  func clients(_ values: ValueNames, _ logs: LogChanges) -> [NodeID: ClientView] {
    var clients: [NodeID: ClientView] = [:]
    guard let latestEvent = requestHistory.records.last?.event else { return clients }
    let records = requestHistory.records
    for position in records.indices.suffix(Self.recentRequestCount).reversed() {
      // Most requests were answered long ago, and copying one is slow.
      if let answerEvent = records[position].answer?.event, answerEvent < latestEvent { continue }
      let request = records[position]
      if clients[request.node]?.state == .waiting {
        let isWaiting = !isAnswered(request) && request.loss == nil && !request.isRead
        if isWaiting { clients[request.node]?.earlierLabels.insert(values.label(request.value.displayText), at: 0) }
        continue
      }
      var state = ClientView.State.waiting
      if isAnswered(request) {
        state = .answered
      } else if isLost(request) && !isStillAwaited(request) {
        state = .lost
      }
      let endEvent = request.answer?.event ?? logs.lastRemoval(of: request.value, at: request.node) ?? request.event
      let isRecent = endEvent >= latestEvent
      guard state == .waiting || (isRecent && clients[request.node] == nil) else { continue }
      clients[request.node] = ClientView(label: request.label(values.label(request.value.displayText)), state: state)
    }
    return clients
  }
}

extension RequestRecord {
  func label(_ value: String) -> String { isRead ? "read " + value : value }
}
