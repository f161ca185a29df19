import Raft
import Testing

@Suite("The throwing forms of transfer and read requests") struct ThrowingRequestTests {
  @Test("They throw the reason for a local rejection") func rejected() throws {
    var leaderless = try Classic.unled(3)
    #expect(throws: RaftError.transferRefused(.noLeader)) { try leaderless[1].requestLeaderTransfer(to: 2) }
    #expect(throws: RaftError.readRefused(.noLeader)) { try leaderless[1].requestReadIndex(context: [1]) }
    var led = try Classic.led(3)
    #expect(throws: RaftError.transferRefused(.stranger)) { try led[1].requestLeaderTransfer(to: 7) }
  }

  @Test("Otherwise they start the read or transfer") func accepted() throws {
    var cluster = try Classic.led(3)
    try cluster[2].requestReadIndex(context: [1])
    try cluster.settle()
    #expect(cluster.readStates[1].map(\.index) == [2])
    try cluster[1].requestLeaderTransfer(to: 3)
    try cluster.settle()
    #expect(cluster.role(3) == .leader)
  }
}
