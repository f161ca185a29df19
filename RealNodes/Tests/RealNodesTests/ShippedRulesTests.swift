import Raft
import RaftServer
import Testing

/// The simulator's and the checkers' half of this is `OneProtocolTests` in the main package.
@Suite struct ShippedRulesTests {
  @Test("The server's node has the rules that the simulator and the checkers run") func server() {
    let server = ServerConfig(id: 1, members: [:]).raft
    var recommended = Config.recommended(id: 1)
    recommended.recordsDecisions = true
    recommended.uncommittedEntriesSizeMax = server.uncommittedEntriesSizeMax
    #expect(server == recommended)
  }
}
