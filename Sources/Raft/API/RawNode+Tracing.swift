extension RawNode {
  /// Tells a ``TraceLogger`` of the form ``TraceForm/full`` that a write is durable, and what storage holds now. Without one it does nothing.
  ///
  /// Call it once for each ready before its messages are sent, also if there was nothing to write. With asynchronous storage writes call it once for
  /// each message to the append thread, before its responses leave.
  ///
  /// - Throws: what storage throws when it is read.
  public mutating func traceWrite() throws(StorageError) {
    guard replica.traces(.full) else { return }
    let (state, last) = (try storage.initialState(), storage.lastIndex())
    let holdings = TraceHoldings(
      last: EntryPosition(term: try storage.term(at: last), index: last), compacted: storage.firstIndex() - 1,
      frontier: state.hardState.commit, slots: state.slots.filter { $0.index > last })
    replica.trace(.persist, in: .full, .disk(state.hardState, holdings))
  }
}
