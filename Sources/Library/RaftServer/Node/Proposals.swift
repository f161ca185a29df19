#if RealNodes
  import Raft

  /// The commands that local callers are waiting for, from their arrival until they are applied or time out.
  struct Proposals<Answer: Sendable> {
    typealias Waiter = CheckedContinuation<Answer, any Error>

    private struct Proposal {
      let payload: [UInt8]
      let waiter: Waiter
      var isInFlight: Bool = false
      /// The term in which the proposal was sent to a leader. Nil on the fast track, where Raft tracks the proposal across leader changes.
      var term: Term?
    }

    private var proposals: [UInt64: Proposal] = [:]
    /// The request numbers of the proposals that are waiting to be submitted or resubmitted.
    private var queue: [UInt64] = []
    /// The deadline of each proposal, in ascending order.
    private var deadlines: ArraySlice<(tick: Int, number: UInt64)> = []
    /// The request number of each proposal on the fast track, and the term in which it was made.
    private var fast: [ContentID: (number: UInt64, term: Term)] = [:]
    /// Tracks the proposals that this node appended as the leader.
    private var tracker = ProposalTracker()
    /// The request number of each tracked proposal, keyed by the number that `tracker` assigned to it.
    private var tracked: [UInt64: UInt64] = [:]
    private var inFlightCount: Int = 0
    /// Why the queued proposals have not been submitted.
    var lastRefusal: String = "there is no leader"
    /// A deadline for proposals sent to earlier leaders. At `tick`, any pending proposal that was sent in a term before `term` fails with
    /// an unknown outcome.
    private var abandonment: (term: Term, tick: Int)?

    var isEmpty: Bool { proposals.isEmpty }
    var count: Int { proposals.count }
    var hasQueued: Bool { !queue.isEmpty }

    mutating func add(_ number: UInt64, _ payload: [UInt8], _ waiter: Waiter, deadline: Int) {
      proposals[number] = Proposal(payload: payload, waiter: waiter)
      queue.append(number)
      deadlines.append((deadline, number))
    }

    /// Submits queued proposals until `countMax` proposals are in flight. Each batch holds at most `byteCountMax` bytes, unless it consists
    /// of a single larger proposal.
    mutating func submit(
      in term: Term, countMax: Int, byteCountMax: Int, _ propose: ([[UInt8]]) throws(RaftError) -> [ProposalReceipt]
    ) throws(RaftError) {
      queue.removeAll { proposals[$0] == nil }
      while !queue.isEmpty && inFlightCount < countMax {
        var (payloads, count): ([[UInt8]], Int) = ([], 0)
        for number in queue.prefix(countMax - inFlightCount) {
          guard let payload: [UInt8] = proposals[number]?.payload, payloads.isEmpty || count + payload.count <= byteCountMax else { break }
          payloads.append(payload)
          count += payload.count
        }
        let receipts: [ProposalReceipt]
        do throws(RaftError) { receipts = try propose(payloads) } catch {
          guard case .proposalDropped(let reason) = error else { throw error }
          lastRefusal = reason.description
          return
        }
        for (number, receipt) in zip(queue, receipts) { track(number, receipt, in: term) }
        inFlightCount += receipts.count
        queue.removeFirst(receipts.count)
      }
    }

    private mutating func track(_ number: UInt64, _ receipt: ProposalReceipt, in term: Term) {
      proposals[number]?.isInFlight = true
      proposals[number]?.term = term
      switch receipt {
      case .fast(let content):
        proposals[number]?.term = nil
        fast[content] = (number, term)
      // The node recognizes a forwarded proposal by its request ID when the proposal is applied.
      case .forwarded: break
      case .appended, .replaced: tracked[tracker.follow(receipt, payload: proposals[number]?.payload ?? [])] = number
      }
    }

    /// Follows the proposals through `ready`, and requeues those that were lost. A lost proposal can never be applied, so retrying it is
    /// safe. A fast proposal that lost only its index is not requeued, because Raft has already submitted it on the classic track.
    mutating func update(from ready: Ready) {
      for handover in ready.fastHandovers {
        guard let number: UInt64 = fast.removeValue(forKey: handover.content)?.number, proposals[number] != nil else { continue }
        track(number, handover.receipt, in: handover.term)
      }
      for outcome in ready.fastOutcomes {
        switch outcome {
        case .committed(let content, _): fast[content] = nil
        case .unknown(let content, let index):
          guard let (number, term) = fast.removeValue(forKey: content) else { continue }
          if index <= ready.snapshot?.index ?? 0 {
            remove(number)?.resume(throwing: ServerError.outcomeUnknown)
          } else {
            // A proposal that expired during an election or a disk stall may still be applied, so wait as for a forwarded one.
            proposals[number]?.term = term
          }
        case .reproposed: break
        }
      }
      if tracked.isEmpty { return }
      for (key, outcome) in tracker.outcomes(in: ready) {
        guard let number: UInt64 = tracked.removeValue(forKey: key), proposals[number] != nil else { continue }
        switch outcome {
        case .committed: break
        case .lost:
          proposals[number]?.isInFlight = false
          inFlightCount -= 1
          queue.append(number)
        case .unknown: remove(number)?.resume(throwing: ServerError.outcomeUnknown)
        }
      }
    }

    mutating func answer(_ number: UInt64, _ answer: Answer) { remove(number)?.resume(returning: answer) }

    mutating func cancel(_ number: UInt64) { remove(number)?.resume(throwing: CancellationError()) }

    /// Called when an entry of `term` has been applied. Any pending proposal that was sent to a leader of an earlier term has then very
    /// likely been lost, so this method schedules such proposals to fail at `tick`.
    mutating func abandon(before term: Term, at tick: Int) { abandonment = (term, tick) }

    mutating func expire(at tick: Int) {
      if let (term, due) = abandonment, due <= tick {
        abandonment = nil
        for (number, proposal) in proposals where proposal.isInFlight && proposal.term.map({ $0 < term }) == true {
          remove(number)?.resume(throwing: ServerError.outcomeUnknown)
        }
      }
      while let first: (tick: Int, number: UInt64) = deadlines.first, first.tick <= tick {
        deadlines.removeFirst()
        fail(first.number, ifNeverSubmitted: .notProposed(lastRefusal))
      }
    }

    mutating func failAll() { for number in proposals.keys.sorted() { fail(number, ifNeverSubmitted: .notRunning) } }

    private mutating func fail(_ number: UInt64, ifNeverSubmitted error: ServerError) {
      let isInFlight: Bool = proposals[number]?.isInFlight ?? false
      remove(number)?.resume(throwing: isInFlight ? ServerError.outcomeUnknown : error)
    }

    private mutating func remove(_ number: UInt64) -> Waiter? {
      guard let proposal: Proposal = proposals.removeValue(forKey: number) else { return nil }
      if proposal.isInFlight { inFlightCount -= 1 }
      return proposal.waiter
    }
  }
#endif
