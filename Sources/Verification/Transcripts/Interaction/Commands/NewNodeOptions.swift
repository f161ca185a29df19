import Raft

/// The options of `add-nodes`: the new nodes' configuration and initial state.
struct NewNodeOptions {
  /// The configuration, without a node ID. As in etcd/raft's tests, there are no size limits and the election timeout is three ticks. The
  /// node imitates etcd/raft, unless it has `rules=current` or `fast=true`.
  private(set) var config: Config
  /// The initial application state, which is empty unless specified.
  private(set) var snapshot = Snapshot()

  /// The limit on a node's initial log index. It is far beyond any real log, and safely below the indexes that the Raft core rejects.
  private static let indexMax: LogIndex = 1 << 62 - 1 << 32

  init() {
    config = Config.published(id: noNode, electionTicks: 3, sizePerMessageMax: .max, inflightMessagesMax: Int(Int32.max))
    config.rules.legacy = .release8WithEtcdFaults
  }

  /// Parses one argument. Unknown arguments and arguments without a value are ignored, as in etcd/raft's tests.
  mutating func take(_ argument: DirectiveArgument, _ directive: Directive) throws(DirectiveFailure) {
    for value in argument.values ?? [] {
      if argument.key == "read-only" {
        config.readOnlyOption = try readOnlyOption(value)
        continue
      }
      try parsing { () throws(TranscriptError) in try take(value, of: argument.key, directive) }
    }
  }

  private func readOnlyOption(_ value: String) throws(DirectiveFailure) -> ReadOnlyOption {
    switch value {
    case "safe": return .safe
    case "lease-based": return .leaseBased
    default: throw .refused("invalid read-only option \(quotedText(Array(value.utf8)))")
    }
  }

  private mutating func take(_ value: String, of key: String, _ directive: Directive) throws(TranscriptError) {
    if try takeState(value, of: key, directive) { return }
    if try takeLimit(value, of: key, directive) { return }
    try takeSwitch(value, of: key, directive)
  }

  private mutating func takeState(_ value: String, of key: String, _ directive: Directive) throws(TranscriptError) -> Bool {
    switch key {
    case "voters": snapshot.confState.voters.append(try directive.node(value, of: key))
    case "learners": snapshot.confState.learners.append(try directive.node(value, of: key))
    case "index":
      snapshot.index = try directive.number(value, of: key)
      if snapshot.index >= Self.indexMax { throw directive.error("expected an index below \(Self.indexMax), not \(value)") }
      config.applied = snapshot.index
    case "content": snapshot.data = Array(value.utf8)
    default: return false
    }
    return true
  }

  private mutating func takeLimit(_ value: String, of key: String, _ directive: Directive) throws(TranscriptError) -> Bool {
    switch key {
    case "inflight": config.inflightMessagesMax = try directive.number(value, of: key)
    case "max-size-per-msg": config.sizePerMessageMax = try directive.number(value, of: key)
    case "max-uncommitted-size": config.uncommittedEntriesSizeMax = try directive.number(value, of: key)
    case "fast-window": config.fastWindow = try directive.number(value, of: key)
    case "fast-decision-ticks": config.rules.fastDecisionTicks = try directive.number(value, of: key)
    case "fast-retransmit-ticks": config.rules.fastRetransmitTicks = try directive.number(value, of: key)
    case "max-committed-size-per-ready": config.committedSizePerReadyMax = try directive.number(value, of: key)
    default: return false
    }
    return true
  }

  private mutating func takeSwitch(_ value: String, of key: String, _ directive: Directive) throws(TranscriptError) {
    switch key {
    case "async-storage-writes": config.asyncStorageWrites = try directive.boolean(value, of: key)
    case "prevote": config.preVote = try directive.boolean(value, of: key)
    case "checkquorum": config.checkQuorum = try directive.boolean(value, of: key)
    case "disable-conf-change-validation": config.disableConfChangeValidation = try directive.boolean(value, of: key)
    case "step-down-on-removal": config.stepDownOnRemoval = try directive.boolean(value, of: key)
    case "fast": config.chooseTrack(isFast: try directive.boolean(value, of: key))
    case "rules":
      guard value == "current" else { throw directive.error("expected rules=current, not rules=\(value)") }
      config.rules.legacy = Legacy()
    default: break
    }
  }
}
