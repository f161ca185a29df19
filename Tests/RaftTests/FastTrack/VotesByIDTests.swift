import Raft
import Testing

@Suite("Votes by content ID (E2)") struct VotesByIDTests {
  private func stage(_ count: Int, mutants: BrokenRules = [], enabled: @escaping (NodeID) -> Bool = { _ in true }) throws -> Stage {
    try Stage(count, mutants: mutants) { $0.votesByContentID = enabled($0.id) }
  }

  private func votes(_ stage: Stage, from voter: NodeID) -> [Entry] {
    stage.sent.filter { $0.kind == .fastVote && $0.from == voter && !$0.reject }.flatMap(\.entries)
  }

  @Test("Votes without payloads decide and commit the value that the leader holds") func commits() throws {
    var stage = try stage(5)
    try stage.propose("2x", to: .b, .c, .d, .a)
    try stage.votes(from: .b, .c, .d, to: .a)
    #expect(votes(stage, from: .b).map(\.data) == [[]] && votes(stage, from: .b)[0].content == Stage.entry("2x").content)
    #expect(stage.log(.a) == "1:N 2x" && stage.fast(.a) == 2)
    #expect(!stage.sent.contains { $0.isPayloadRequest })
  }

  @Test("A vote omits its payload only if both the voter and the leader have the setting", arguments: [false, true], [false, true])
  func mixed(atLeader: Bool, atVoter: Bool) throws {
    var stage = try stage(3) { $0 == .a ? atLeader : $0 == .b && atVoter }
    try stage.propose("2x", to: .a, .b, .c)
    try stage.votes(from: .b, .c, to: .a)
    #expect(votes(stage, from: .b).map(\.lacksPayload) == [atLeader && atVoter])
    #expect(stage.log(.a) == "1:N 2x" && stage.fast(.a) == 2)
  }

  @Test("An announcement does not carry over to the next leader, and hints carry payloads") func newLeader() throws {
    var stage = try stage(3) { $0 != .c }
    try stage.propose("2x", to: .b)
    try stage.campaign(.c)
    try stage.ask(.b, for: .c)
    #expect(stage.hints(of: .b, to: .c) == "2x")
    try stage.win(.c, with: .b)
    try stage.append(term: 2, through: 3, to: .b)
    try stage.propose("4x", to: .b)
    #expect(votes(stage, from: .b).map(\.lacksPayload) == [true, false])
  }

  @Test("A leader that missed the proposal asks one voter for the payload") func request() throws {
    var stage = try stage(5)
    try stage.propose("2x", to: .b, .c, .d, .e)
    try stage.votes(from: .b, .c, .d, .e, to: .a)
    #expect(stage.log(.a) == "1:N")
    #expect(stage.sent.filter(\.isPayloadRequest).map(\.to) == [.c])
    try stage.deliver(.fastVote, from: .a, to: .c)
    try stage.votes(from: .c, to: .a)
    #expect(stage.log(.a) == "1:N 2x" && stage.fast(.a) == 2)
  }

  @Test("A voter ignores a payload request from a node that is not its leader") func requestFromStranger() throws {
    var stage = try stage(3)
    try stage.propose("2x", to: .b)
    try stage.step(Message(kind: .fastVote, from: .c, index: 2, entries: votes(stage, from: .b), reject: true), at: .b)
    #expect(votes(stage, from: .b).count == 1)
  }

  @Test("An overdue index gets an empty entry with a new ID if the payload never arrives") func overdue() throws {
    var stage = try stage(3)
    try stage.propose("2x", to: .b, .c)
    try stage.votes(from: .b, .c, to: .a)
    for _ in 0..<2 { stage[.a].tick() }
    try stage.observe()
    #expect(stage.log(.a) == "1:N 2:N" && stage[.a].replica.log.entry(at: 2)?.content.node == .a)
    #expect(stage[.a].replica.log.frontier == 1)
  }

  @Test("The leader chooses a value that it holds over a more popular one that it lacks") func held() throws {
    var stage = try stage(4)
    try stage.propose("2x", to: .a)
    try stage.propose("2y", to: .b, .c, .d)
    try stage.votes(from: .b, .c, .d, to: .a)
    #expect(stage.log(.a) == "1:N 2x" && stage[.a].replica.log.frontier == 1)
  }

  @Test("The digest detects one ID with two payloads, whichever arrives first", arguments: [false, true], [false, true])
  func conflict(voteFirst: Bool, isEager: Bool) throws {
    var stage = try Stage(3) { ($0.votesByContentID, $0.appendsEagerly) = (true, isEager) }
    var forged = Stage.entry("2x")
    forged.data = Array("2z".utf8)
    try stage.step(Message(kind: .fastProposal, from: .client, entries: [forged]), at: .b)
    if voteFirst { try stage.votes(from: .b, to: .a) }
    try stage.propose("2x", to: .a)
    try stage.votes(from: .b, to: .a)
    #expect(stage[.a].haltReason?.contains("two payloads") == true && stage[.a].replica.log.frontier == 1)
  }

  @Test("A rejection omits the payload only for a proposer that accepts that", arguments: [false, true])
  func rejection(accepts: Bool) throws {
    var stage = try stage(3)
    try stage.lead(.a, appends: "2y")
    var proposal = Message(kind: .fastProposal, from: .client, entries: [Stage.entry("2x")])
    proposal.acceptsVotesByID = accepts
    try stage.step(proposal, at: .a)
    let rejection = try #require(stage.sent.last { $0.reject })
    #expect(rejection.entries.map(\.lacksPayload) == [accepts] && !rejection.isPayloadRequest)
  }

  @Test(
    "A digest is refused outside a fast vote, or beside a payload", arguments: [MessageKind.append, .fastProposal, .propose, .fastVote])
  func malformed(kind: MessageKind) throws {
    var stage = try stage(3)
    var entry = Entry(term: 1, index: 2, content: ContentID(node: .a, incarnation: 1, sequence: 9), data: kind == .fastVote ? [1] : [])
    let term: Term = kind == .append || kind == .fastVote ? 1 : 0
    entry.payloadDigest = 7
    let message = Message(kind: kind, to: .b, from: .a, term: term, logTerm: 1, index: 1, entries: [entry], fastPath: true)
    #expect(throws: RaftError.malformedMessage("\(kind) from 1 carries a payload digest where none is allowed (E2)")) {
      try stage[.b].step(message)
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
