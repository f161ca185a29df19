import ClusterView
import Raft
import Testing

@Suite struct ValueLabelsTests {
  @Test func keepsThePartThatDiffers() {
    let labels = ValueLabels(["order-2041", "order-2042", "x", "a-long-value"], length: 6)
    #expect(["order-2041", "order-2042", "x", "a-long-value"].map { labels[$0] } == ["ord…41", "ord…42", "x", "a-l…ue"])
  }

  @Test(arguments: [
    ["order-2041", "order-2042", "item-2041", "item-2042"], ["aaaaaaaaaa1bbbbbbbbbb", "aaaaaaaaaa2bbbbbbbbbb"],
    ["aaaaaaaaaaaa", "aaaaaaaaaaaaa", "aaaaaaaaaaaaaa"], ["1", "2"].map { String(repeating: "z", count: 2000) + $0 },
  ])
  func differentValuesGetDifferentLabels(values: [String]) {
    let labels = ValueLabels(values, length: 5)
    #expect(Set(values.map { labels[$0] }).count == values.count)
    #expect(values.allSatisfy { labels[$0].count <= 13 })
  }
}

@Suite struct NetworkViewTests {
  private func network(cut: [(NodeID, NodeID)]) -> NetworkView {
    NetworkView(nodes: [1, 2, 3], isCut: { from, to in cut.contains { $0 == (from, to) } }, hasQuorum: { $0.count >= 2 })
  }

  @Test func aNodeWithNoOpenLinkIsASide() {
    let sides = network(cut: [(2, 1), (1, 2), (2, 3), (3, 2)]).sides
    #expect(sides == [NetworkView.Side(nodes: [1, 3], hasQuorum: true), NetworkView.Side(nodes: [2], hasQuorum: false)])
  }

  @Test func aPartialPartitionIsAListOfCuts() {
    let view = network(cut: [(1, 3), (3, 1), (3, 2)])
    #expect(view.sides.isEmpty)
    #expect(view.cuts == [NetworkView.Cut(from: 1, to: 3, isBothWays: true), NetworkView.Cut(from: 3, to: 2, isBothWays: false)])
  }
}

@Suite struct SequenceRowTests {
  private func message(_ number: Int, _ from: NodeID, _ to: NodeID, _ kind: MessageKind, delay: Int, sent: Int, ended: Int? = nil)
    -> MessageView
  {
    var message = MessageView(number: number, from: from, to: to, content: .init(kind: kind, verb: "\(kind)", purpose: .other))
    (message.delay, message.sentIn, message.endedIn, message.status) = (delay, sent, ended, ended == nil ? .inFlight : .received)
    return message
  }

  private func shape(_ rows: [SequenceRow]) -> [String] { rows.map { $0.note?.text ?? "\($0.group?.messages.map(\.number) ?? [])" } }

  @Test func aCommitFollowsTheRepliesThatCausedIt() {
    let messages = [
      message(1, 2, 1, .fastVote, delay: 2, sent: 1, ended: 3), message(2, 3, 1, .fastVote, delay: 2, sent: 2, ended: 4),
      message(3, 1, 2, .append, delay: 3, sent: 3), message(4, 1, 3, .append, delay: 3, sent: 3),
    ]
    let rows = SequenceRow.rows(messages: messages, notes: [SequenceNote(.commit, event: 4, node: 1, text: "commit")])
    #expect(shape(rows) == ["[1, 2]", "commit", "[3, 4]"])
  }

  @Test func nothingMovesAboveAFault() {
    let messages = [message(1, 2, 1, .fastVote, delay: 2, sent: 1, ended: 5), message(2, 3, 1, .fastVote, delay: 2, sent: 3)]
    let notes = [SequenceNote(.crash, event: 2, node: 2, text: "crash"), SequenceNote(.commit, event: 5, node: 1, text: "commit")]
    #expect(shape(SequenceRow.rows(messages: messages, notes: notes)) == ["[1]", "crash", "[2]", "commit"])
  }

  @Test func routineMessagesAreShownOnlyWhilePending() {
    var messages = [message(1, 1, 2, .heartbeat, delay: 1, sent: 1, ended: 2), message(2, 1, 2, .heartbeat, delay: 1, sent: 3)]
    for position in messages.indices { messages[position].isRoutine = true }
    #expect(shape(SequenceRow.rows(messages: messages, notes: [])) == ["[2]"])
  }
}
