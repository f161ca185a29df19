import Raft
import Testing

@testable import RaftServer

@Suite("The server follows a fast proposal") struct FollowedProposalTests {
  private let content = ContentID(node: 2, incarnation: 1, sequence: 1)

  /// Submits request 1 on the fast track in term 1, runs `story`, and then answers the request if it is still waiting.
  private func isAnswered(after story: (inout Proposals<Bool>) -> Void) async -> Bool {
    let answer = try? await withCheckedThrowingContinuation { (waiter: Proposals<Bool>.Waiter) in
      var proposals = Proposals<Bool>()
      proposals.add(1, [7], waiter, deadline: 100)
      try? proposals.submit(in: 1, countMax: 1, byteCountMax: 1) { _ in [.fast(content)] }
      story(&proposals)
      proposals.answer(1, true)
    }
    return answer == true
  }

  private func handover(_ receipt: ProposalReceipt) -> Ready {
    var ready = Ready()
    ready.fastHandovers = [FastHandover(content: content, lostIndex: 5, payload: [7], receipt: receipt, term: 2)]
    return ready
  }

  @Test("A forwarded loser is not submitted again, and is abandoned only after its own term", arguments: [2, 3] as [Term])
  func forwarded(laterTerm: Term) async {
    let isAnswered = await isAnswered { proposals in
      proposals.update(from: handover(.forwarded(leader: 1)))
      #expect(!proposals.hasQueued && proposals.count == 1)
      proposals.abandon(before: laterTerm, at: 10)
      proposals.expire(at: 10)
    }
    #expect(isAnswered == (laterTerm == 2))
  }

  @Test("A loser that the node appended as leader is submitted again only if that entry loses too", arguments: [false, true])
  func appended(isReplaced: Bool) async {
    let (own, other) = (ContentID(node: 2, incarnation: 1, sequence: 2), ContentID(node: 3, incarnation: 1, sequence: 1))
    let isAnswered = await isAnswered { proposals in
      proposals.update(from: handover(.appended(index: 6, term: 2, content: own)))
      var ready = Ready()
      ready.committedEntries = [Entry(term: 3, index: 6, content: isReplaced ? other : own)]
      proposals.update(from: ready)
      #expect(proposals.hasQueued == isReplaced)
    }
    #expect(isAnswered)
  }

  @Test("An unknown outcome ends the wait only if a snapshot hides the index", arguments: [false, true])
  func unknown(isHidden: Bool) async {
    let isAnswered = await isAnswered { proposals in
      var ready = Ready()
      ready.fastOutcomes = [.unknown(content: content, index: 5)]
      if isHidden { ready.snapshot = Snapshot(index: 5, term: 1) }
      proposals.update(from: ready)
      #expect(!proposals.hasQueued)
    }
    #expect(isAnswered == !isHidden)
  }
}
