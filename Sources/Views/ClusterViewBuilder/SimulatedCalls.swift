import ClusterView
import HistoryChecker
import Raft
import Simulation

/// Collects the client operations of a simulation, for the same check and the same picture as a trace's.
package struct SimulatedCalls: Sendable {
  /// A get or a put, and its key.
  private typealias Access = (kind: KeyOperation.Kind, key: String, value: String)

  private var history = ClientHistoryView()
  /// What each operation did to the store. A plain proposal does nothing, and neither does a read without a result.
  private var accesses: [Int: Access] = [:]
  /// The operations that await an answer, by request and by the number of the read.
  private var writes: [RequestID: Int] = [:]
  private var reads: [Int: Int] = [:]
  /// Orders the things that happen within one event.
  private var time: Int = 0

  /// Starts with the puts that a given state implies.
  package init(start cluster: Cluster) {
    for (number, operation) in cluster.clientHistory.operations.enumerated() {
      guard case .write(let value) = operation.action else { continue }
      let position: Int = beginPut(operation.key, value, client: "given\(number)")
      if operation.answered != nil { end(position) }
    }
  }

  /// - Parameter cluster: The state after the event.
  package mutating func add(_ record: EventRecord, _ cluster: Cluster) {
    for fact in record.facts {
      switch fact {
      case .requested(let request, .put(let pair)): writes[request] = beginPut(pair.key, pair.value, client: nodeName(request.client))
      case .requested(let request, let value): writes[request] = begin("propose \(value.tag)", client: nodeName(request.client))
      case .readAsked(let read): reads[read.number] = begin("get \(read.key)", client: nodeName(read.node))
      case .applied(let node, let index, _):
        let request: RequestID? = cluster.running(node)?.replica.log.entry(at: index).flatMap { ApplicationCommand(decoding: $0.data) }?
          .request
        if let request, request.client == node, let position = writes.removeValue(forKey: request) { end(position) }
      case .readAnswered(let answer): end(answer)
      case .crashed(let node, _):
        writes = writes.filter { $0.key.client != node }
        mark(.crash, node, "crashes")
      case .restarted(let node, _): mark(.restart, node, "restarts")
      case .decision(let node, .roleChanged(.leader, let term, _)): mark(.elected, node, "leads term \(term)")
      default: break
      }
    }
  }

  package var view: ClientHistoryView {
    var view: ClientHistoryView = history
    var histories: [[UInt8]: [KeyOperation]] = [:]
    for (number, operation) in view.operations.enumerated() {
      guard let access: Access = accesses[number] else { continue }
      histories[Array(access.key.utf8), default: []].append(
        KeyOperation(number: number, kind: access.kind, value: ArraySlice(access.value.utf8), start: operation.start, end: operation.end))
    }
    let check = HistoryCheck(histories.values.sorted { $0[0].number < $1[0].number })
    for culprit in check.culprits { view.operations[culprit.number].isCulprit = true }
    view.verdict = HistoryCheck.verdict(
      culpritCount: check.culprits.count, skipReason: histories.isEmpty ? "needs a put or a read" : check.skipReason)
    return view
  }

  private mutating func begin(_ text: String, client: String) -> Int {
    time += 1
    history.operations.append(ClientHistoryView.Operation(client: client, text: text, start: time, end: nil))
    return history.operations.count - 1
  }

  private mutating func beginPut(_ key: String, _ value: String, client: String) -> Int {
    let position: Int = begin("put \(key)=\(value.isEmpty ? "nothing" : value)", client: client)
    accesses[position] = (.put, key, value)
    return position
  }

  private mutating func end(_ position: Int) {
    time += 1
    history.operations[position].end = time
  }

  private mutating func end(_ answer: ReadAnswer) {
    guard let position: Int = reads.removeValue(forKey: answer.request.number) else { return }
    end(position)
    // A read served under an expired lease is not guaranteed to be linearizable, so leave out its result.
    guard !answer.request.isBeyondLease else { return }
    let value: String = answer.value ?? ""
    history.operations[position].text += "→" + (value.isEmpty ? "nothing" : value)
    accesses[position] = (.get, answer.request.key, value)
  }

  private mutating func mark(_ kind: SequenceNote.Kind, _ node: NodeID, _ text: String) {
    time += 1
    history.marks.append(SequenceNote(kind, event: time, node: node, text: "\(nodeName(node)) \(text)"))
  }
}
