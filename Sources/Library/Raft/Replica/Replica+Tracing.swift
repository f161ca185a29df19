/// Emits trace events. If etcd/raft (built with the `with_tla` tag) has the same event, it is emitted at the same point in the algorithm.
/// Without a trace logger, each event costs only a nil check.
extension Replica {
  /// Traces an event that involves no message.
  @inline(__always)
  mutating func trace(_ name: TraceEventName) {
    if traceLogger != nil { emit(name) }
  }

  /// Whether a trace logger is attached and uses `form`.
  @inline(__always)
  mutating func traces(_ form: TraceForm) -> Bool { traceLogger?.form == form }

  /// Traces an event only if the logger uses `form`.
  @inline(__always)
  mutating func trace(_ name: TraceEventName, in form: TraceForm, _ detail: @autoclosure () -> TraceEventDetail = .none) {
    if traces(form) { emit(name, detail: detail()) }
  }

  /// Traces a change to a follower's log, along with any truncated entries that the follower kept as self-approved.
  @inline(__always)
  mutating func trace(_ name: TraceEventName, demoting cut: [Entry]) {
    guard traces(.full) else { return }
    emit(name)
    if !cut.isEmpty { emit(.demote, detail: .entries(cut)) }
  }

  /// Runs `body`. With `TraceForm.full`, the whole call is traced as a single event, `name`. With `TraceForm.etcd`, the individual events
  /// that `body` emits are traced instead.
  mutating func tracing(as name: TraceEventName, _ body: (inout Replica) throws(RaftError) -> TraceEventDetail) throws(RaftError) {
    let logger = traceLogger
    if traces(.full) { traceLogger = nil }
    defer { traceLogger = logger }
    let detail = try body(&self)
    traceLogger = logger
    trace(name, in: .full, detail)
  }

  /// Traces an outgoing message.
  @inline(__always)
  mutating func trace(sending message: Message) {
    if traceLogger != nil { emit(sending: message) }
  }

  /// Traces an incoming message before it is handled.
  @inline(__always)
  mutating func trace(receiving message: Message) {
    if traceLogger != nil, let name = TraceEventName(receiving: message.kind) { emit(name, message: message) }
  }

  /// Traces entries that the leader is about to append, except for configuration changes, which ``trace(changing:)`` covers.
  @inline(__always)
  mutating func trace(replicating entries: some Collection<Entry>) {
    guard traces(.etcd) else { return }
    for entry in entries where !entry.kind.isConfChange { emit(.replicate) }
  }

  /// Traces a configuration change that the leader is about to append. Changes that only leave a joint configuration or update a node are
  /// skipped, because the TLA+ specification doesn't model them.
  mutating func trace(changing change: AnyConfChange) {
    guard traces(.etcd) else { return }
    let changes = change.asV2.changes.filter { $0.kind != .updateNode }
    if !changes.isEmpty { emit(.changeConf, detail: .changes(changes)) }
  }

  /// Traces a configuration that is about to take effect.
  mutating func trace(applying config: TrackerConfig) {
    if traces(.etcd) { emit(.applyConfChange, detail: .voters(config.voters.incoming.voters.ids)) }
  }

  @inline(never)
  private mutating func emit(sending message: Message) {
    guard let name = TraceEventName(sending: message.kind) else { return }
    guard message.kind == .append, let progress = tracker.progress[message.from] else { return emit(name, message: message) }
    emit(name, message: message, detail: .progress(match: progress.match, next: progress.next))
  }

  @inline(never)
  private mutating func emit(_ name: TraceEventName, message: Message? = nil, detail: TraceEventDetail = .none) {
    guard let traceLogger, traceLogger.form == .full || TraceEventName.ofEtcd.contains(name) else { return }
    var event = TraceEvent(
      name: name, node: id, state: hardState, role: role, lastIndex: log.lastIndex, voters: tracker.config.voters, message: message,
      detail: detail)
    if traceLogger.form == .full {
      event.holdings = TraceHoldings(last: log.lastPosition, compacted: log.firstIndex - 1, frontier: log.knownCommit, slots: slots.entries)
    }
    traceLogger.trace(event)
  }
}
