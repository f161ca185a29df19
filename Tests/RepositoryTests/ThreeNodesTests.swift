import Raft
import Testing

/// The article's members, on a network that loses one message in ten, and the first snapshot for each node.
private struct LossyCluster {
  var members: [Member] = []
  var lostSnapshots: Set<NodeID> = []
  /// The node that hears nothing.
  var deaf: NodeID?
  private var messageCount: UInt64 = 0
  private var letters: Set<UInt8> = []

  init() throws {
    let peers = (1...3).map { Peer(id: $0) }
    members = try peers.map { try Member(id: $0.id) }
    for place in members.indices { try members[place].node.bootstrap(peers: peers) }
  }

  private mutating func deliver(_ message: Message) {
    messageCount += 1
    if message.to == deaf || messageCount.mixed.isMultiple(of: 10) { return }
    if message.kind == .snapshot && lostSnapshots.insert(message.to).inserted { return }
    try? members[Int(message.to) - 1].node.step(message)
  }

  /// Ticks until `isDone`, and calls `attempt` at the first tick and now and then afterwards.
  mutating func run(until isDone: ([Member]) -> Bool, attempt: (inout [Member]) throws -> Void = { _ in }) throws {
    for count in 0..<2000 where !isDone(members) {
      if count % 40 == 0 { try? attempt(&members) }
      for place in members.indices {
        for message in try members[place].tick() { deliver(message) }
      }
    }
    let hasFinished = isDone(members)
    try #require(hasFinished)
  }

  mutating func write(at place: Int) throws {
    let letter = UInt8(ascii: "a") + UInt8(letters.count)
    letters.insert(letter)
    try run(until: { $0[place].text.contains(letter) }, attempt: { try $0[place].node.propose([letter]) })
  }

  /// Takes a snapshot as the article says.
  mutating func compact(_ place: Int) throws {
    try run { $0[place].node.compactionIndexMax == $0[place].node.basicStatus.applied }
    let member = members[place]
    let index = member.node.basicStatus.applied
    try members[place].node.storage.createSnapshot(at: index, confState: member.node.membership(at: index), data: member.text)
    try members[place].node.storage.compact(to: index)
  }

  mutating func restart() throws { members = try members.map { try Member(id: $0.node.basicStatus.id, storage: $0.node.storage) } }

  mutating func expectEveryLetter() throws {
    for place in members.indices { try write(at: place) }
    try run { members in members.allSatisfy { $0.text == members[0].text } }
    // A letter that was retried may be there twice.
    #expect(Set(members[0].text) == letters)
  }
}

@Suite("The article's three nodes") struct ThreeNodesTests {
  @Test func agree() throws {
    let texts = try threeNodesAgree()
    #expect(["apples pears ", "pears apples "].contains(texts[0]))
    #expect(texts == Array(repeating: texts[0], count: 3))
  }

  @Test("go through snapshots, restarts, membership changes and lost messages") func journey() throws {
    var cluster = try LossyCluster()
    try cluster.expectEveryLetter()
    cluster.deaf = 3
    for place in 0...1 { try cluster.write(at: place) }
    for place in 0...2 { try cluster.compact(place) }
    cluster.deaf = nil
    try cluster.expectEveryLetter()
    try cluster.restart()
    try cluster.expectEveryLetter()
    cluster.members.append(try Member(id: 4))
    try cluster.run(
      until: { $0.allSatisfy { $0.node.status.config.voters.voters == [1, 2, 3, 4] } },
      attempt: { try $0[0].node.proposeConfChange(.v1(ConfChange(kind: .addNode, node: 4))) })
    #expect(cluster.lostSnapshots == [3, 4])
    try cluster.expectEveryLetter()
    try cluster.restart()
    try cluster.expectEveryLetter()
  }

  @Test("skip a change that would remove every voter") func invalidChange() throws {
    var cluster = try LossyCluster()
    try cluster.expectEveryLetter()
    let removal = ConfChangeV2(changes: (1...3).map { ConfChangeSingle(kind: .removeNode, node: $0) })
    func hasAppliedRemoval(_ member: Member) -> Bool {
      let entries = try? member.node.storage.entries(from: 1, to: member.node.basicStatus.applied + 1, sizeInBytesMax: .max)
      return entries?.contains { (try? $0.confChange()) == .v2(removal) } == true
    }
    try cluster.run(until: { $0.allSatisfy(hasAppliedRemoval) }, attempt: { try $0[0].node.proposeConfChange(.v2(removal)) })
    try cluster.expectEveryLetter()
  }

  @Test("throw the reason if one has lost its disk") func lostDisk() throws {
    var cluster = try LossyCluster()
    try cluster.expectEveryLetter()
    let follower = try #require(cluster.members.firstIndex { $0.node.basicStatus.softState.role == .follower })
    cluster.members[follower] = try Member(id: NodeID(follower + 1))
    let error = #expect(throws: RaftError.self) { try cluster.write(at: follower) }
    #expect(error?.description.contains("has lost its disk") == true)
  }
}
