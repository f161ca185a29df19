extension Replica {
  /// Whether peers must have the fast track enabled. If one member has it enabled, all members must (rule R17).
  @inline(__always)
  var demandsFastPathOfPeers: Bool { fastPath && demandsSameFastPath }

  @inline(__always)
  private var demandsSameFastPath: Bool { !broken.contains(.memberWithFastPathOff) }

  /// Rule R17: rejects a message from a leader whose `enableFastPath` differs from this node's, and warns of such a candidate.
  ///
  /// A quorum shares that leader's setting, so a node that has never followed another leader is the misconfigured one. It halts, because it
  /// would otherwise run on without ever applying an entry. A candidate has no quorum yet, so either node may be the misconfigured one.
  mutating func handleOtherFastPath(of message: Message) throws(RaftError) {
    if message.kind == .vote || message.kind == .preVote { note(.warning, fastPathMismatch(with: message, whoseSender: "campaigns")) }
    let isFromLeader: Bool = message.kind == .append || message.kind == .heartbeat || message.kind == .snapshot
    guard isFromLeader, message.term > 0, demandsSameFastPath else { return }
    if let haltReason { throw refusal(afterHalt: haltReason) }
    let reason: String = fastPathMismatch(with: message, whoseSender: "leads")
    // A bootstrap leaves only membership changes or a snapshot, of term 1.
    let hasFollowedLeader: Bool = leader != noNode || log.lastPosition.term > 1 || log.entry(at: log.lastIndex)?.kind == .normal
    if hasFollowedLeader { note(.error, "\(name) ignored \(message.kind): \(reason)") } else { halt(reason) }
    throw .fastPathMismatch(reason)
  }

  private func fastPathMismatch(with message: Message, whoseSender verb: String) -> String {
    let theirs: String = message.fastPath ? "on" : "off"
    let own: String = fastPath ? "on" : "off"
    return "node \(message.from) \(verb) with the fast track \(theirs), but node \(id) has it \(own); "
      + "Config.enableFastPath must be the same on every node (R17)"
  }

  /// Checks that a correct peer could have sent the message.
  ///
  /// This is inlined and `mutating`, and its helpers are static, to avoid copying the whole state for every message.
  ///
  /// - Throws: ``RaftError/malformedMessage(_:)``, before any state changes.
  @inline(__always)
  mutating func validate(_ message: Message) throws(RaftError) {
    if broken.contains(.messagesNotValidated) { return }
    let takesTermless = config.rules.legacy.etcd.takesTermlessMessages
    try Self.validateNumbers(message, mayLackTerm: !fastPath && (takesTermless || term == 0))
    switch message.kind {
    case .append: try Self.validateAppend(message, fastPath: demandsFastPathOfPeers, anyTerms: takesTermless)
    case .appendResponse:
      // With the fast track on, the leader rejects an acknowledgement beyond the end of its log. With it off, the leader accepts the
      // acknowledgement and sends the follower a snapshot, as etcd/raft does.
      if fastPath && role == .leader && message.term == term && !message.reject {
        try Self.validateAcknowledgement(message, last: log.lastIndex)
      }
    case .voteResponse: if fastPath { try Self.validateHints(message, broken) }
    case .fastProposal: if fastPath { try Self.validateFastProposal(message, broken) }
    case .fastVote: if fastPath { try Self.validateFastVote(message, broken) }
    case .propose, .readIndex: try Self.require(!message.entries.isEmpty, message, "carries no entry")
    case .snapshot:
      // The snapshot's term must not exceed the message's, except that a bootstrap snapshot has term 1 and is sent in term 0. A message
      // with no snapshot passes validation and is ignored later, as in etcd/raft.
      try Self.require(
        message.snapshot.map { $0.index < numberMax && $0.term.value < numberMax && ($0.term <= max(message.term, 1) || takesTermless) }
          ?? true,
        message, "carries no valid snapshot")
    case .storageApplyResponse:
      try Self.require(message.entries.last.map { $0.index <= log.applying } ?? true, message, "confirms entries that were not handed out")
    case .storageAppendResponse:
      try Self.require(message.snapshot.map { $0.index <= log.committed } ?? true, message, "confirms a snapshot that was not handed out")
    case .hup, .beat, .vote, .heartbeat, .heartbeatResponse, .unreachable, .snapshotStatus, .checkQuorum, .transferLeader, .timeoutNow,
      .readIndexResponse, .preVote, .preVoteResponse, .storageAppend, .storageApply, .forgetLeader:
      break
    }
  }

  private static func validateNumbers(_ message: Message, mayLackTerm: Bool) throws(RaftError) {
    // `numberMax` is a power of two, so checking the bitwise OR of the values checks all of them at once.
    let bits = message.term.value | message.logTerm.value | message.index | message.commit | message.fastCommit | message.rejectHint
    try require(bits < numberMax, message, "carries an implausibly large term or index")
    let needsTerm = message.kind.demandsTerm && !(mayLackTerm && message.kind.isUsedInBootstrap)
    try require(message.term > 0 || !needsTerm, message, "carries no term")
    try require(message.from != noNode || !message.kind.demandsTerm, message, "has no sender")
    for position in 0..<message.entries.count {
      let bits = message.entries[position].term.value | message.entries[position].index
      try require(bits < numberMax, message, "carries an implausibly large term or index")
      guard message.entries[position].lacksPayload else { continue }
      let isVote: Bool = message.kind == .fastVote && message.entries[position].data.isEmpty
      try require(isVote, message, "carries a payload digest where none is allowed (E2)")
    }
  }

  private static func validateAppend(_ message: Message, fastPath: Bool, anyTerms: Bool) throws(RaftError) {
    var previous = EntryPosition(term: message.logTerm, index: message.index)
    for position in 0..<message.entries.count {
      let next = message.entries[position].position
      try require(next.index == previous.index + 1, message, "carries entries out of order")
      let isInOrder = next.term >= previous.term && next.term <= message.term
      try require((isInOrder || anyTerms) && next.term > 0, message, "carries terms out of order")
      let isNamed = message.entries[position].kind.isConfChange == message.entries[position].content.isNone
      try require(!fastPath || isNamed, message, "carries an entry without its content identifier")
      previous = next
    }
  }

  private static func validateAcknowledgement(_ message: Message, last: LogIndex) throws(RaftError) {
    try require(message.index <= last, message, "acknowledges \(message.index), beyond the last index \(last)")
  }

  /// Checks the entries that a voter reports with its vote, and the part number if they are split across messages.
  private static func validateHints(_ message: Message, _ broken: BrokenRules) throws(RaftError) {
    try require(message.hintPart < max(message.hintPartCount, 1), message, "has an invalid part number")
    try validateFastEntries(message, broken)
  }

  private static func validateFastProposal(_ message: Message, _ broken: BrokenRules) throws(RaftError) {
    try require(message.term == 0, message, "carries a term (R2)")
    try require(!message.entries.isEmpty, message, "carries no entry")
    let isOwn = message.entries.indices.allSatisfy { message.entries[$0].content.node == message.from }
    try require(isOwn, message, "proposes an entry with another node's content ID")
    try require(!message.entries.hasMovedEntry, message, "proposes a moved entry (E10.1)")
    try validateFastEntries(message, broken)
  }

  /// Rule R2: a fast vote must carry a term. A message with `reject` set is not a vote, so it must not carry a term.
  private static func validateFastVote(_ message: Message, _ broken: BrokenRules) throws(RaftError) {
    try require(message.reject == (message.term == 0), message, "carries \(message.reject ? "a" : "no") term (R2)")
    try validateFastEntries(message, broken)
  }

  /// Fast-track entries must be in ascending index order, have a content ID, and not be configuration changes (rule R13).
  private static func validateFastEntries(_ message: Message, _ broken: BrokenRules) throws(RaftError) {
    var last: LogIndex = 0
    if message.kind == .fastVote && message.reject { return }
    for position in 0..<message.entries.count {
      let index = message.entries[position].index
      try require(index > last, message, "carries entries out of order")
      let kind = message.entries[position].kind
      let lacksName = kind == .normal && message.entries[position].content.isNone
      try require(kind.isAllowedInSlot(broken) && !lacksName, message, "carries an entry that cannot be on the fast track")
      last = index
    }
  }

  @inline(__always)
  private static func require(_ holds: Bool, _ message: Message, _ problem: @autoclosure () -> String) throws(RaftError) {
    if !holds { throw .malformedMessage("\(message.kind) from \(message.from) \(problem())") }
  }
}

extension MessageKind {
  /// Whether messages of this kind must carry a term.
  fileprivate var demandsTerm: Bool {
    switch self {
    case .append, .appendResponse, .vote, .voteResponse, .preVote, .preVoteResponse, .snapshot, .heartbeat, .heartbeatResponse, .timeoutNow:
      true
    case .hup, .beat, .propose, .unreachable, .snapshotStatus, .checkQuorum, .transferLeader, .readIndex, .readIndexResponse,
      .storageAppend, .storageAppendResponse, .storageApply, .storageApplyResponse, .forgetLeader, .fastProposal, .fastVote:
      false
    }
  }

  /// Whether this kind of message is used to bootstrap a node from a snapshot. That happens before the first election, so the message
  /// carries no term.
  fileprivate var isUsedInBootstrap: Bool { self == .snapshot || self == .appendResponse }

  /// Whether a node with the fast track on must ignore this kind of message from a sender with the fast track off. Such a message could
  /// harm the receiver (rule R17).
  var demandsSameFastPath: Bool { demandsTerm || self == .fastProposal || self == .fastVote }
}
