#if RealNodes
  import Raft

  /// Linearizable reads that are waiting for the applied index to reach their read index. Reads are batched: one ReadIndex request serves
  /// all reads that arrived before the request was sent.
  struct Reads {
    typealias Waiter = CheckedContinuation<Void, any Error>

    private struct Read {
      let waiter: Waiter
      let deadline: Int
    }

    private struct Batch {
      var reads: [Read]
      let requestedAt: Int
      /// The read index, or nil until the leader has answered.
      var index: LogIndex?
    }

    private var unrequested: [Read] = []
    private var batches: [UInt64: Batch] = [:]

    var hasUnrequested: Bool { !unrequested.isEmpty }

    mutating func add(_ waiter: Waiter, deadline: Int) { unrequested.append(Read(waiter: waiter, deadline: deadline)) }

    /// Records that ReadIndex request `number` was sent on behalf of all reads that did not have a request yet.
    mutating func requested(_ number: UInt64, at tick: Int) {
      batches[number] = Batch(reads: unrequested, requestedAt: tick)
      unrequested = []
    }

    mutating func confirm(_ number: UInt64, _ index: LogIndex) { batches[number]?.index = index }

    mutating func resume(upTo applied: LogIndex) {
      if batches.isEmpty { return }
      for (number, batch) in batches where batch.index.map({ $0 <= applied }) == true {
        batches[number] = nil
        for read in batch.reads { read.waiter.resume() }
      }
    }

    /// Requeues the reads whose ReadIndex request was sent at or before `tick` and has not been answered.
    mutating func retry(requestedBy tick: Int) {
      for (number, batch) in batches where batch.index == nil && batch.requestedAt <= tick {
        batches[number] = nil
        unrequested += batch.reads
      }
    }

    /// Fails the reads whose deadline has passed. This includes reads that the leader has confirmed, because this node may never receive
    /// the entries up to their read index.
    mutating func expire(at tick: Int) { fail(with: .readUnconfirmed) { $0.deadline <= tick } }

    mutating func failAll() { fail(with: .notRunning) { _ in true } }

    private mutating func fail(with error: ServerError, where isDue: (Read) -> Bool) {
      for read in unrequested + batches.values.flatMap(\.reads) where isDue(read) { read.waiter.resume(throwing: error) }
      unrequested.removeAll(where: isDue)
      for (number, var batch) in batches {
        batch.reads.removeAll(where: isDue)
        batches[number] = batch.reads.isEmpty ? nil : batch
      }
    }
  }
#endif
