import Raft

// The one count of message delays. The results, the title and the messages all read it from the same chains.
extension RequestHistory {
  /// What the client of a request has waited for, until its answer or until now. Empty for a lost request.
  package func wait(ofRequestAt position: Int, in cluster: Cluster) -> DelayPath {
    if let answer = records[position].answer { return answer.path }
    guard let request = open.last(where: { $0.position == position }), !request.isLost else { return DelayPath() }
    let start = records[position].event
    var longest: (number: MessageNumber, count: Int)?
    let network = cluster.network
    for place in network.messages.indices where request.waits(for: network.messages[place].message, in: cluster) {
      let item = network.messages[place]
      guard network.status(of: item) == .inFlight else { continue }
      let count = chains.count(beforeSending: item.originalNumber, since: start)
      if count > longest?.count ?? -1 { longest = (item.originalNumber, count) }
    }
    if let longest { return wait(ofRequestAt: position, along: chains.path(toSending: longest.number, since: start)) }
    // Once its index is decided, a request depends on its own node alone.
    let isDecided = request.index > 0 && request.index <= cluster.commits.lastIndex
    return wait(ofRequestAt: position, along: chains.longestPath(since: start, to: isDecided ? request.node : nil))
  }

  /// The number of the delay that is under way, for the request that waits for the next message to arrive. Nil if none waits for one.
  package func delayInFlight(in cluster: Cluster) -> Int? {
    if open.isEmpty { return nil }
    let network = cluster.network
    for item in network.messages where !item.isHeartbeat && network.status(of: item) == .inFlight {
      guard let request = newestRequest(waitingFor: item.message, in: cluster) else { continue }
      return wait(ofRequestAt: request.position, in: cluster).count + 1
    }
    return nil
  }

  /// The number of a message that has just been sent, among the delays of the newest request that waits for it.
  func delay(of item: InFlightMessage, in cluster: Cluster) -> Int? {
    guard !item.isHeartbeat, let request = newestRequest(waitingFor: item.message, in: cluster) else { return nil }
    let chain = chains.path(toSending: item.number, since: records[request.position].event)
    return wait(ofRequestAt: request.position, along: chain).count + 1
  }

  func wait(ofRequestAt position: Int, along chain: DelayPath) -> DelayPath {
    guard let commit = records[position].commit else { return chain }
    return chain.continuing(commit.path, madeIn: commit.event)
  }

  private func newestRequest(waitingFor message: Message, in cluster: Cluster) -> OpenRequest? {
    open.last { $0.waits(for: message, in: cluster) }
  }
}

extension InFlightMessage {
  fileprivate var originalNumber: MessageNumber { copyOf ?? number }
}
