import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation
import Testing

@Suite("Membership commands") struct MembershipTests {
  private func run(_ lines: String..., nodes: Int = 3) throws -> Run {
    var run = Run(settings: ClusterSettings(nodeCount: nodes, seed: 7))
    for line in ["campaign 1", "settle"] + lines { try run.perform(line: line) }
    return run
  }

  @Test("An explicit joint configuration lasts until the leave command") func explicit() throws {
    var run = try run("joint add 4 remove 2 explicit", "settle")
    var members = run.membership
    #expect(members.isJoint && !members.autoLeave)
    #expect(members.voters == [1, 3, 4] && members.votersOutgoing == [1, 2, 3])
    #expect(members.classicQuorum == 2 && members.classicQuorumOutgoing == 2)
    #expect(members.standing(of: 1) == .voter && members.standing(of: 2) == .outgoing && members.standing(of: 4) == .incoming)
    #expect(run.clusterView().fastTrack == .closed(reason: "the configuration is joint"))
    try run.perform(line: "leave")
    #expect(run.membership.pending?.tag == "leave")
    try run.perform(line: "settle")
    members = run.membership
    #expect(!members.isJoint && members.voters == [1, 3, 4] && members.isPlain)
    #expect(members.standing(of: 2) == .none)
    #expect(run.clusterView().fastTrack == .open)
    #expect(throws: CommandFailure.self) { try run.perform(line: "leave") }
  }

  @Test("The leader leaves an implicit or automatic joint configuration without a command", arguments: ["implicit", "auto"])
  func leavesAutomatically(transition: String) throws {
    var run = try run("joint add 4 remove 2 \(transition)")
    var sawJoint = false
    while !run.cluster.isSettled || run.cluster.network.nextDeliverable != nil {
      run.stepForward()
      sawJoint = sawJoint || run.membership.isJoint && run.membership.autoLeave
    }
    #expect(sawJoint)
    #expect(run.membership.voters == [1, 3, 4] && !run.membership.isJoint)
  }

  @Test("A voter that is demoted in a joint change is shown as a future learner, then as a learner") func demoted() throws {
    var run = try run("joint learner 3 add 4 explicit", "settle")
    #expect(run.membership.learnersNext == [3] && run.membership.standing(of: 3) == .outgoing)
    try run.perform(line: "leave")
    try run.perform(line: "settle")
    #expect(run.membership.learners == [3] && run.clusterView().nodes[2].role == .learner)
    #expect(!run.membership.isPlain)
  }

  @Test("The view shows the barrier and a closed fast track until the no-op after a change commits (R14)") func barrier()
    throws
  {
    var run = try run("add 4")
    let pending = try #require(run.membership.pending)
    #expect(pending.index == 2 && pending.tag == "+S4")
    while run.membership.pending != nil { run.stepForward() }
    let barrier = try #require(run.membership.barrier)
    #expect(barrier == 3)
    guard case .closed(let reason?) = run.clusterView().fastTrack else {
      Issue.record("the fast track is open before the barrier is committed")
      return
    }
    #expect(reason.contains("3"))
    try run.perform(line: "settle")
    #expect(run.membership.barrier == nil && run.clusterView().fastTrack == .open)
  }

  @Test("The event log describes a requested change and its result") func eventLog() throws {
    var run = try run("joint add 4 remove 2 explicit")
    let event = run.cursor
    #expect(
      run.lines(of: event)[0].text
        == "is asked to make S4 a voter and remove S2, using a joint configuration that ends only on request")
    try run.perform(line: "settle")
    let told = (event...run.cursor).flatMap { run.lines(of: $0) }.map(\.text)
    #expect(told.contains("now uses a joint configuration: new voters S1, S3 and S4, and old voters S1, S2 and S3"))
    try run.perform(line: "leave")
    #expect(run.lines(of: run.cursor)[0].text == "is asked to leave the joint configuration")
  }

  @Test("Every membership command has its documented effect") func verbs() throws {
    var run = try run("add 4", "settle", "learner 5", "settle", "add 5", "settle", "remove 2", "settle", nodes: 3)
    #expect(run.membership.voters == [1, 3, 4, 5])
    try run.perform(line: "transfer 3")
    try run.perform(line: "settle")
    #expect(run.cluster.leader == 3)
    try run.perform(line: "put 3 k v")
    try run.perform(line: "settle")
    try run.perform(line: "snapshot 3")
    #expect(run.cluster.nodes[2].disk.snapshot().index == run.cluster.nodes[2].application.appliedIndex)
    try run.perform(line: "compact 3")
    #expect(run.cluster.nodes[2].disk.firstIndex() > 1)
    try run.perform(line: "read 4 k")
    try run.perform(line: "settle")
    #expect(run.cluster.readAnswers.last?.value == "v")
  }
}
