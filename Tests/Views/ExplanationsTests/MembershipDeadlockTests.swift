import Explanations
import Runs
import Testing

@Suite("A membership change that prevents every election") struct MembershipDeadlockTests {
  private static let removedLeader = """
    campaign 1; settle; remove 1; propose 1 x; deliver 1>2 MsgApp nth 1; crash 2; deliver all MsgAppResp; drop all; restart 2; play 150
    """
  private static let unawareVoter = """
    campaign 1; settle; crash 2; joint add 4 learner 3 explicit; propose 1 e; deliver all MsgApp to 4; deliver 1>3 MsgApp nth 1; \
    drop all MsgApp; cut 1>4; block 1>3 MsgApp; deliver all MsgAppResp; tick at 1; deliver all MsgHeartbeat; crash 1; drop all; heal; \
    restart 2; play 400
    """

  private func story(_ cluster: String, _ lines: String) throws -> Story { try Story(cluster, lines.replacing("; ", with: "\n")) }

  @Test("Every answer names the node that does not know of the commit") func survivor() throws {
    let run = try story("nodes=2 tuned direct prevote checkquorum drop-when-down", Self.removedLeader).run
    for subject in [GoalSubject.elect(1), .elect(2), .commit(index: 3, content: nil)] {
      let headline = run.whyNot(subject).headline
      #expect(headline.contains("does not know that index 2, the membership change ‘remove S1’, is committed"))
      #expect(headline.contains("`share-commit`"))
    }
  }

  @Test("The answer names the node that does not know that it is a voter") func voter() throws {
    let run = try story("nodes=3 learners=1 tuned direct prevote checkquorum", Self.unawareVoter).run
    #expect(run.whyNot(.elect(3)).headline.contains("has a log that could win, but does not know that it is a voter"))
  }

  @Test("With the recommended settings, a refusal or a request passes the commit on") func recommended() throws {
    let two = try story("nodes=2 recommended drop-when-down", Self.removedLeader)
    #expect(two.run.cluster.leader == 2)
    #expect(try two.line { $0.contains("learns from S1's refusal that the log is committed up to index 2") }.rule == .e8)
    #expect(try story("nodes=3 learners=1 recommended", Self.unawareVoter).run.cluster.leader == 4)
  }

  @Test("A cluster that can elect a leader gets no such cause") func ordinary() throws {
    let run = try story("nodes=3", "campaign 1; settle; remove 1; deliver all MsgApp; deliver all MsgAppResp; drop all").run
    #expect(!run.whyNot(.elect(2)).headline.contains("could win under the new membership"))
  }
}
