import Raft
import Testing

@Suite("The fast track on a reliable network") struct FastCommitTests {
  @Test("a follower's proposal commits at the leader after two message delays, everywhere after three")
  func uncontended() throws {
    var ensemble = try TestCluster(5)
    try ensemble[1].campaign()
    try ensemble.settle()
    #expect(ensemble[1].fastStatus.closedReason == nil)
    try ensemble[2].propose(Array("x".utf8))
    try ensemble.drain()
    try ensemble.hop()
    #expect(ensemble[1].fastStatus.fast == 0)
    try ensemble.hop()
    #expect(ensemble[1].fastStatus.fast == 3)
    #expect(ensemble[2].fastStatus.fast == 0)
    try ensemble.hop()
    for id in NodeID(1)...5 {
      #expect(ensemble[id].fastStatus.fast == 3)
      #expect(ensemble.applied[Int(id) - 1].last?.data == Array("x".utf8))
    }
    try ensemble.settle()
    #expect(ensemble.nodes.allSatisfy { $0.basicStatus.hardState.commit == 3 && $0.fastStatus.slots.isEmpty })
  }

  @Test("The leader's own proposal takes the classic track")
  func leaderProposes() throws {
    var ensemble = try TestCluster(5)
    try ensemble[1].campaign()
    try ensemble.settle()
    try ensemble[1].propose([1])
    try ensemble.settle()
    #expect(ensemble.nodes.allSatisfy { $0.basicStatus.hardState.commit == 3 && $0.fastStatus.fast == 0 })
  }

  @Test("Of two concurrent proposals, one wins the index and the other is proposed again and commits after it")
  func contention() throws {
    var ensemble = try TestCluster(5)
    try ensemble[1].campaign()
    try ensemble.settle()
    try ensemble[2].propose(Array("x".utf8))
    try ensemble[3].propose(Array("y".utf8))
    try ensemble.settle()
    try ensemble.tick(20)
    for applied in ensemble.applied {
      #expect(Set(applied.map(\.data)).isSuperset(of: [Array("x".utf8), Array("y".utf8)]))
      #expect(applied.count { $0.data == Array("y".utf8) } == 1)
      #expect(applied.count { $0.data == Array("x".utf8) } == 1)
    }
  }

  @Test("If the leader crashes after a fast commit, the new leader recovers the value from its voters")
  func leaderCrashes() throws {
    var ensemble = try TestCluster(5)
    try ensemble[1].campaign()
    try ensemble.settle()
    try ensemble[2].propose(Array("x".utf8))
    try ensemble.drain()
    try ensemble.hop()
    try ensemble.hop()
    #expect(ensemble[1].fastStatus.fast == 3)
    ensemble.isLost = { $0.from == 1 || $0.to == 1 }
    ensemble.inFlight = []
    try ensemble[5].campaign()
    try ensemble.settle()
    #expect(ensemble[5].basicStatus.softState.role == .leader)
    for id in NodeID(2)...5 { #expect(ensemble.applied[Int(id) - 1].map(\.data).contains(Array("x".utf8))) }
    ensemble.isLost = { _ in false }
    try ensemble.tick(3)
    #expect(ensemble.applied[0].map(\.data) == ensemble.applied[4].map(\.data))
  }
}
