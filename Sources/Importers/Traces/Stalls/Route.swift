/// Groups the messages that one node sends to another in one term.
struct Route: Hashable {
  private let from: Node
  private let to: Node
  private let term: Int

  init(of message: TraceMessage) {
    from = message.from
    to = message.to
    term = message.details.term ?? 0
  }
}
