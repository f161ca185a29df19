import Raft

/// Matches a node's replies to the requests that they answer. A reply's `replyTo` settles it. Otherwise a reply is matched only if all the
/// requests that it could answer are alike, because a node may handle several at once.
struct RequestMatcher {
  /// The requests from one peer, of one family, since the node last had answered them all.
  private struct Queue {
    var lines: [Int] = []
    var unanswered: Int = 0
  }

  private static let queueLengthMax: Int = 16

  /// Returns the position of each reply, and the position at which its request was received.
  static func pairs(of node: Node, in replay: Replay) -> [(reply: Int32, request: Int32)] {
    let history: NodeHistory = replay[node]
    guard history.reported.contains([.send, .receive]), !replay.isFast else { return [] }
    let isSequential: Bool = answersAtOnce(node, replay)
    var queues: [Queue] = Array(repeating: Queue(), count: 2 * replay.nodes.count)
    var named: [(reply: Int32, request: Int32)] = []
    var guessed: [(reply: Int32, request: Int32)] = []
    var lastUnknown: Int = 0
    var isBalanced: Bool = true
    var open: [Symbol: Int32] = [:]
    let hasNames: Bool = replay.messages.messages.contains { $0.details.replyTo != nil }
    for line in history.lines.indices {
      let kind: NodeLine.Kind = history.lines[line].kind
      let position: Int32 = history.lines[line].position
      if kind == .restart || kind == .gap { (queues, open) = (queues.map { _ in Queue() }, [:]) }
      guard kind == .receive || history.lines[line].isReply else { continue }
      guard let message = replay.messages.message(at: position), message.kind != nil else {
        lastUnknown = line
        continue
      }
      if kind == .receive {
        guard isRequest(message) else { continue }
        if hasNames, let id = message.report.id { open[id] = position }
        let number: Int = queue(of: message, peer: message.from)
        if isSequential, let last = queues[number].lines.last, queues[number].lines.count == 1, mayIgnore(last, node, replay) {
          queues[number] = Queue()
        }
        if queues[number].lines.count <= queueLengthMax { queues[number].lines.append(line) }
        queues[number].unanswered += 1
        continue
      }
      let number: Int = queue(of: message, peer: message.to)
      if let id = message.details.replyTo {
        if let request = open.removeValue(forKey: id) { named.append((position, request)) }
      } else if let first = queues[number].lines.first {
        let isClear: Bool = lastUnknown < first && queues[number].lines.count <= queueLengthMax
        if isClear && queues[number].lines.dropFirst().allSatisfy({ areAlike(first, $0, node, replay) }) {
          guessed.append((position, history.lines[first].position))
        }
      } else if lastUnknown == 0 {
        // The node prints a reply before its request, or replies twice.
        isBalanced = false
      }
      queues[number].unanswered -= 1
      if queues[number].unanswered <= 0 { queues[number] = Queue() }
    }
    return named + (isBalanced && (lastUnknown == 0 || replay.isInOrder) ? guessed : [])
  }

  private static func isRequest(_ message: TraceMessage) -> Bool {
    message.isFromLeader || message.kind == .vote || message.kind == .preVote
  }

  private static func queue(of message: TraceMessage, peer: Node) -> Int {
    2 * Int(peer) + (message.isPreVote || message.kind == .vote || message.kind == .voteResponse ? 1 : 0)
  }

  /// Whether every reply of the node goes to the sender of the last message that it received.
  private static func answersAtOnce(_ node: Node, _ replay: Replay) -> Bool {
    var sender: Node?
    for line in replay[node].lines {
      if line.kind == .receive { sender = replay.messages.message(at: line.position)?.from }
      guard line.isReply else { continue }
      if replay.messages.message(at: line.position)?.to != sender { return false }
      sender = nil
    }
    return true
  }

  /// Whether a correct node may leave the request unanswered: it is from an old term, or asks for a vote in a term that the node did not
  /// adopt.
  private static func mayIgnore(_ line: Int, _ node: Node, _ replay: Replay) -> Bool {
    guard let request = replay.message(node, at: line), let term = request.details.term, let own = replay[node][line + 1].term else {
      return false
    }
    return term < own || (!request.isFromLeader && term > own)
  }

  private static func areAlike(_ first: Int, _ second: Int, _ node: Node, _ replay: Replay) -> Bool {
    guard let one = replay.message(node, at: first), let other = replay.message(node, at: second), one.kind == other.kind else {
      return false
    }
    let left: SendReport.Details = one.details
    let right: SendReport.Details = other.details
    return left.term == right.term && left.prevIndex == right.prevIndex && left.entryCount == right.entryCount
      && left.lastIndex == right.lastIndex
  }
}
