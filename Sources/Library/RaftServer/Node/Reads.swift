#if RealNodes
  import Raft

  /// Linearizable reads that are waiting for the applied index to reach their read index.
  ///
  /// The answer to a ReadIndex request serves every read that arrived before the request was sent. So a request that is repeated stays
  /// valid, and its answer counts however late it comes.
  struct Reads {
    typealias Waiter = CheckedContinuation<Void, any Error>

    private struct Read {
      let waiter: Waiter
      let deadline: Int
    }

    private struct Batch {
      var reads: [Read]
      /// The read index, or nil until the leader has answered.
      var index: LogIndex?
    }

    private var unrequested: [Read] = []
    /// The reads by the number of their first request. Numbers increase with time.
    private var batches: [UInt64: Batch] = [:]
    private var lastRequestAt: Int = 0
    private var isRetryDue: Bool = false

    var needsRequest: Bool { isRetryDue || !unrequested.isEmpty }

    mutating func add(_ waiter: Waiter, deadline: Int) { unrequested.append(Read(waiter: waiter, deadline: deadline)) }

    /// Records that ReadIndex request `number` was sent.
    mutating func requested(_ number: UInt64, at tick: Int) {
      if !unrequested.isEmpty { batches[number] = Batch(reads: unrequested) }
      unrequested = []
      lastRequestAt = tick
      isRetryDue = false
    }

    /// Records the leader's answer to request `number`.
    mutating func confirm(_ number: UInt64, _ index: LogIndex) {
      let served: [UInt64] = batches.filter { $0.key <= number && $0.value.index == nil }.map(\.key)
      for first in served { batches[first]?.index = index }
    }

    mutating func resume(upTo applied: LogIndex) {
      if batches.isEmpty { return }
      for (number, batch) in batches where batch.index.map({ $0 <= applied }) == true {
        batches[number] = nil
        for read in batch.reads { read.waiter.resume() }
      }
    }

    /// Asks for another request if a read has no answer, and the last request was sent at or before `tick`.
    mutating func retry(requestedBy tick: Int) {
      if lastRequestAt <= tick && batches.values.contains(where: { $0.index == nil }) { isRetryDue = true }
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
