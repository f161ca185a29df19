/// A request that a node answered. The node may handle several requests at once, so it may have decided at any line from the request to
/// the reply. An answer is wrong only if it is wrong at all of them.
struct Exchange {
  private static let linesMax: Int = 256

  let node: Node
  let request: TraceMessage
  let reply: TraceMessage
  /// The request's term.
  let term: Int
  /// The node's lines from the request to the reply.
  let lines: ClosedRange<Int>
  /// The last line that may print a change that the request caused. Nil if a crash or the end of the input may have hidden one.
  let settled: Int?

  var requestLine: Int { lines.lowerBound }
  var replyLine: Int { lines.upperBound }

  init?(answeredAt line: Int, by node: Node, _ replay: Replay) {
    let history: NodeHistory = replay[node]
    guard history.lines[line].isReply, let reply = replay.message(node, at: line), let received = reply.requestReceivedAt,
      let request = replay.messages.request(of: reply), let term = request.details.term, !request.isPreVote, !reply.isPreVote
    else { return nil }
    if request.isToSelf { return nil }
    let first: Int = history.line(at: Int(received))
    guard first < line, line - first < Self.linesMax, history[first].incarnation == history[line].incarnation else { return nil }
    self.node = node
    self.request = request
    self.reply = reply
    self.term = term
    lines = first...line
    if replay.isInOrder {
      settled = line
    } else {
      let window: NodeHistory.Window = history.window(from: line, isInOrder: false, isComplete: false)
      settled = window.isCutShort ? nil : window.lines.upperBound
    }
  }
}
