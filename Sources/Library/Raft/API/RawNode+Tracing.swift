extension RawNode {
  /// Traces a completed write and the resulting storage contents. Does nothing unless the ``TraceLogger`` uses ``TraceForm/full``.
  ///
  /// Call this once per ``Ready``, before sending its messages, even if there was nothing to write. With asynchronous storage writes, call
  /// it once per message to the append thread, before sending its responses.
  ///
  /// - Throws: Any error from reading storage.
  public mutating func traceWrite() throws(StorageError) {
    guard replica.traces(.full) else { return }
    let (state, last) = (try storage.initialState(), storage.lastIndex())
    let holdings = TraceHoldings(
      last: EntryPosition(term: try storage.term(at: last), index: last), compacted: storage.firstIndex() - 1,
      frontier: state.hardState.commit, slots: state.slots.filter { $0.index > last })
    replica.trace(.persist, in: .full, .disk(state.hardState, holdings))
  }
}
