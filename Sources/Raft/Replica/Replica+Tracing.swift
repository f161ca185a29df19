/// The events; those of etcd/raft's form where it emits them when it is built with its `with_tla` tag. Without a trace logger they cost a comparison with nil.
extension Replica {
  /// Tells of an event of the node alone.
  @inline(__always)
  mutating func trace(_ name: TraceEventName) {
    if traceLogger != nil { emit(name) }
  }

  /// Whether somebody wants the events of a form.
  @inline(__always)
  mutating func traces(_ form: TraceForm) -> Bool { traceLogger?.form == form }

  /// Tells of an event that stands here in one form only.
  @inline(__always)
  mutating func trace(_ name: TraceEventName, in form: TraceForm, _ detail: @autoclosure () -> TraceEventDetail = .none) {
    if traces(form) { emit(name, detail: detail()) }
  }

  /// Tells that a follower's log has changed, and which of the entries that were cut from it are kept in slots.
  @inline(__always)
  mutating func trace(_ name: TraceEventName, demoting cut: [Entry]) {
    guard traces(.full) else { return }
    emit(name)
    if !cut.isEmpty { emit(.demote, detail: .entries(cut)) }
  }

  /// Does something that is one event in the full form, and several in etcd/raft's.
  mutating func tracing(as name: TraceEventName, _ body: (inout Replica) throws(RaftError) -> TraceEventDetail) throws(RaftError) {
    let logger = traceLogger
    if traces(.full) { traceLogger = nil }
    defer { traceLogger = logger }
    let detail = try body(&self)
    traceLogger = logger
    trace(name, in: .full, detail)
  }

  /// Tells of a message that is sent.
  @inline(__always)
  mutating func trace(sending message: Message) {
    if traceLogger != nil { emit(sending: message) }
  }

  /// Tells of a message that has come, before it is handled.
  @inline(__always)
  mutating func trace(receiving message: Message) {
    if traceLogger != nil, let name = TraceEventName(receiving: message.kind) { emit(name, message: message) }
  }

  /// Tells of entries that are about to enter the leader's log; of configuration changes ``trace(changing:)`` has told.
  @inline(__always)
  mutating func trace(replicating entries: [Entry]) {
    guard traces(.etcd) else { return }
    for entry in entries where !entry.kind.isConfChange { emit(.replicate) }
  }

  /// Tells of a configuration change that is about to enter the leader's log. The specification knows no change that only leaves a joint
  /// configuration or updates an address.
  mutating func trace(changing change: AnyConfChange) {
    guard traces(.etcd) else { return }
    let changes = change.asV2.changes.filter { $0.kind != .updateNode }
    if !changes.isEmpty { emit(.changeConf, detail: .changes(changes)) }
  }

  /// Tells of a configuration that is about to take effect.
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
      event.holdings = TraceHoldings(last: log.lastPosition, compacted: log.firstIndex - 1, frontier: log.frontier, slots: slots.entries)
    }
    traceLogger.trace(event)
  }
}
