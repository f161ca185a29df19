/// One event, as read from a trace file.
struct ParsedEvent: Sendable {
  enum Body: Sendable {
    indirect case state(StateReport)
    case log(from: Int, [TraceEntry])
    case slot(index: Int, value: Symbol?)
    case snapshot(TraceEntry, index: Int)
    case send(SendReport)
    case receive(id: Symbol)
    case config(Membership<Symbol>)
    case apply(index: Int, value: Symbol?)
    /// An `apply` event that hands a snapshot to the state machine.
    case applySnapshot(index: Int)
    case crash, restart
    indirect case call(ClientReport)
    indirect case `return`(ClientReport)
    /// A `note` event with its text, or a line that is not an event. In the latter case the text is nil and the line itself is shown.
    case note(Symbol?)
    /// The start of a new run, with the name of its test if there is one.
    case reset(Symbol?)
    /// A placeholder for a damaged line. If the event has no node, it affects every node.
    case gap(Loss)
  }

  /// The kind of information that may have been lost because a trace line is damaged.
  enum Loss: Sendable {
    case message, clientOperation, nodeState, anything
  }

  var body: Body
  var node: Symbol?
  var line = SourceLine()
  /// The event's timestamp in microseconds, if it has one.
  var time: Int64? {
    get { rawTime == .min ? nil : rawTime }
    set { rawTime = newValue ?? .min }
  }
  @Compact var incarnation: Int? = nil
  private var rawTime: Int64 = .min

  init(body: Body, node: Symbol? = nil) {
    self.body = body
    self.node = node
  }
}

/// The file and line number of a trace line, and the location of its text in ``ParsedTrace``.
struct SourceLine: Sendable {
  var file: Int32 = 0
  var number: Int32 = 0
  var chunk: Int32 = 0
  var start: Int32 = 0
  var end: Int32 = 0
}

enum TraceRole: Sendable, CaseIterable {
  case follower, candidate, leader, learner, preCandidate

  var name: String {
    switch self {
    case .follower: "follower"
    case .candidate: "candidate"
    case .leader: "leader"
    case .learner: "learner"
    case .preCandidate: "pre-candidate"
    }
  }
}

/// The fields of a `state` event. Nil means that the event does not mention the field.
struct StateReport: Hashable, Sendable {
  var role: TraceRole?
  @Compact var term: Int? = nil
  /// The node's vote: nil if the event omits it, or `.some(nil)` if the event reports it as `null`.
  var vote: Symbol??
  @Compact var commit: Int? = nil
}

extension Symbol {
  /// A key for the message that has this ID and the given receiver.
  func key(to receiver: Int32) -> Int64 { Int64(number) << 32 | Int64(receiver) }
}

struct TraceEntry: Hashable, Sendable {
  @Compact var term: Int? = nil
  var value: Symbol?
  /// An ID that tells apart two entries with the same value. Fast Raft needs it, because terms don't identify entries there.
  var contentID: Symbol?

  /// Whether the two entries differ in a field that the trace reports for both of them.
  func differs(from other: TraceEntry, comparingTerms: Bool = true) -> Bool {
    if comparingTerms, let term, let otherTerm = other.term, term != otherTerm { return true }
    if contentID != nil && other.contentID != nil && contentID != other.contentID { return true }
    return value != nil && other.value != nil && value != other.value
  }
}

/// The fields of a `send` event. It is a class so that the event and the table of messages can share it.
final class SendReport: Sendable {
  struct Details: Sendable {
    @Compact var term: Int? = nil
    @Compact var prevIndex: Int? = nil
    @Compact var prevTerm: Int? = nil
    @Compact var entryCount: Int? = nil
    @Compact var commit: Int? = nil
    @Compact var lastIndex: Int? = nil
    @Compact var lastTerm: Int? = nil
    /// The ID of the request that a reply answers.
    var replyTo: Symbol?
    var granted: Bool?
    var success: Bool?
    var isPreVote: Bool = false
    /// Whether a reply has an `index` of 0. That is how etcd/raft tells an old leader of a newer term without setting `reject`.
    var acknowledgesNothing: Bool = false
    /// Whether the ID was derived from the message's contents, in which case two sends with the same ID are identical messages.
    var isIDContent: Bool = false

    /// The last index that an append covers.
    var endIndex: Int? { prevIndex.flatMap { index in entryCount.map { index + $0 } } }
  }

  let id: Symbol?
  let to: Symbol
  let type: Symbol?
  let details: Details

  init(id: Symbol?, to: Symbol, type: Symbol?, details: Details) {
    self.id = id
    self.to = to
    self.type = type
    self.details = details
  }
}

struct Membership<Member: Hashable & Sendable>: Hashable, Sendable {
  var voters: [Member]
  var outgoing: [Member] = []

  /// Whether the nodes that satisfy `isIncluded` are a majority of the voters and, in a joint configuration, also of the outgoing voters.
  func hasQuorum(_ isIncluded: (Member) -> Bool) -> Bool {
    [voters, outgoing].allSatisfy { $0.isEmpty || 2 * $0.count(where: isIncluded) > $0.count }
  }
}

/// The fields of a `call` or `return` event.
struct ClientReport: Sendable {
  var id: Symbol
  var client: Symbol?
  var operation: Symbol?
  var key: Symbol?
  /// The value written or read: nil if the event omits it, or `.some(nil)` if the event reports it as `null`.
  var value: Symbol??
  var hasError: Bool
  /// Whether `ok` or `success` is false. For a get without an error, that may also mean that the key does not exist.
  var isNotOK: Bool
  /// Whether the error says that the key does not exist, which for a get is a result.
  var isKeyMissing: Bool

  var hasFailed: Bool { hasError || isNotOK }
}
