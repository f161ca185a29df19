import Raft
import Testing

@Suite("Votes by content ID (E2)") struct VotesByIDTests {
  private func script(_ count: Int, mutants: BrokenRules = [], enabled: @escaping (NodeID) -> Bool = { _ in true }) throws
    -> ScriptedCluster
  {
    try ScriptedCluster(count, mutants: mutants) { $0.rules.votesByContentID = enabled($0.id) }
  }

  private func votes(_ script: ScriptedCluster, from voter: NodeID) -> [Entry] {
    script.sent.filter { $0.kind == .fastVote && $0.from == voter && !$0.reject }.flatMap(\.entries)
  }

  @Test("Votes without payloads decide and commit the value that the leader holds") func commits() throws {
    var script = try script(5)
    try script.propose("2x", to: .b, .c, .d, .a)
    try script.votes(from: .b, .c, .d, to: .a)
    #expect(votes(script, from: .b).map(\.data) == [[]] && votes(script, from: .b)[0].content == ScriptedCluster.entry("2x").content)
    #expect(script.log(.a) == "1:N 2x" && script.fast(.a) == 2)
    #expect(!script.sent.contains { $0.isPayloadRequest })
  }

  @Test("A vote omits its payload only if both the voter and the leader have the setting", arguments: [false, true], [false, true])
  func mixed(atLeader: Bool, atVoter: Bool) throws {
    var script = try script(3) { $0 == .a ? atLeader : $0 == .b && atVoter }
    try script.propose("2x", to: .a, .b, .c)
    try script.votes(from: .b, .c, to: .a)
    #expect(votes(script, from: .b).map(\.lacksPayload) == [atLeader && atVoter])
    #expect(script.log(.a) == "1:N 2x" && script.fast(.a) == 2)
  }

  @Test("One leader's support for votes by ID does not carry over to the next, and election reports include payloads") func newLeader()
    throws
  {
    var script = try script(3) { $0 != .c }
    try script.propose("2x", to: .b)
    try script.campaign(.c)
    try script.ask(.b, for: .c)
    #expect(script.hints(of: .b, to: .c) == "2x")
    try script.win(.c, with: .b)
    try script.append(term: 2, through: 3, to: .b)
    try script.propose("4x", to: .b)
    #expect(votes(script, from: .b).map(\.lacksPayload) == [true, false])
  }

  @Test("A leader that missed the proposal asks one voter for the payload") func request() throws {
    var script = try script(5)
    try script.propose("2x", to: .b, .c, .d, .e)
    try script.votes(from: .b, .c, .d, .e, to: .a)
    #expect(script.log(.a) == "1:N")
    #expect(script.sent.filter(\.isPayloadRequest).map(\.to) == [.c])
    try script.deliver(.fastVote, from: .a, to: .c)
    try script.votes(from: .c, to: .a)
    #expect(script.log(.a) == "1:N 2x" && script.fast(.a) == 2)
  }

  @Test("A voter ignores a payload request from a node that is not its leader") func requestFromNonLeader() throws {
    var script = try script(3)
    try script.propose("2x", to: .b)
    try script.step(Message(kind: .fastVote, from: .c, index: 2, entries: votes(script, from: .b), reject: true), at: .b)
    #expect(votes(script, from: .b).count == 1)
  }

  @Test("An overdue index gets an empty entry with a new ID if the payload never arrives") func overdue() throws {
    var script = try script(3)
    try script.propose("2x", to: .b, .c)
    try script.votes(from: .b, .c, to: .a)
    for _ in 0..<2 { script[.a].tick() }
    try script.observe()
    #expect(script.log(.a) == "1:N 2:N" && script[.a].replica.log.entry(at: 2)?.content.node == .a)
    #expect(script[.a].replica.log.knownCommit == 1)
  }

  @Test("The leader chooses a value that it holds over a more popular one that it lacks") func held() throws {
    var script = try script(4)
    try script.propose("2x", to: .a)
    try script.propose("2y", to: .b, .c, .d)
    try script.votes(from: .b, .c, .d, to: .a)
    #expect(script.log(.a) == "1:N 2x" && script[.a].replica.log.knownCommit == 1)
  }

  @Test("The digest detects one ID with two payloads, whichever arrives first", arguments: [false, true], [false, true])
  func conflict(voteFirst: Bool, isEager: Bool) throws {
    var script = try ScriptedCluster(3) { ($0.rules.votesByContentID, $0.rules.appendsEagerly) = (true, isEager) }
    var forged = ScriptedCluster.entry("2x")
    forged.data = Array("2z".utf8)
    try script.step(Message(kind: .fastProposal, from: .client, entries: [forged]), at: .b)
    if voteFirst { try script.votes(from: .b, to: .a) }
    try script.propose("2x", to: .a)
    try script.votes(from: .b, to: .a)
    #expect(script[.a].haltReason?.contains("two payloads") == true && script[.a].replica.log.knownCommit == 1)
  }

  @Test("A rejection omits the payload only if the proposer accepts votes by ID", arguments: [false, true])
  func rejection(accepts: Bool) throws {
    var script = try script(3)
    try script.lead(.a, appends: "2y")
    var proposal = Message(kind: .fastProposal, from: .client, entries: [ScriptedCluster.entry("2x")])
    proposal.acceptsVotesByID = accepts
    try script.step(proposal, at: .a)
    let rejection = try #require(script.sent.last { $0.reject })
    #expect(rejection.entries.map(\.lacksPayload) == [accepts] && !rejection.isPayloadRequest)
  }

  @Test(
    "A payload digest is rejected outside a fast vote, or if the payload is present too",
    arguments: [MessageKind.append, .fastProposal, .propose, .fastVote])
  func malformed(kind: MessageKind) throws {
    var script = try script(3)
    var entry = Entry(term: 1, index: 2, content: ContentID(node: .a, incarnation: 1, sequence: 9), data: kind == .fastVote ? [1] : [])
    let term: Term = kind == .append || kind == .fastVote ? 1 : 0
    entry.payloadDigest = 7
    let message = Message(kind: kind, to: .b, from: .a, term: term, logTerm: 1, index: 1, entries: [entry], fastPath: true)
    #expect(throws: RaftError.malformedMessage("\(kind) from 1 carries a payload digest where none is allowed (E2)")) {
      try script[.b].step(message)
    }
  }

  @Test("The digest is part of the wire protocol, and depends on every byte and on the length") func digest() {
    let payload = (0..<21).map { UInt8($0) }
    #expect(PayloadDigest.computed.of(payload) == 2_950_142_050)
    let flipped = payload.indices.map { position in payload.enumerated().map { $0 == position ? $1 ^ 0x80 : $1 } }
    let variants = flipped + (0...21).map { [UInt8](repeating: 0, count: $0) } + [payload]
    #expect(Set(variants.map(PayloadDigest.computed.of)).count == variants.count)
  }
}
