import Raft
import Simulation

/// The recent votes and acknowledgements, in order with the leaders' choices. The core does not remember which of them came too late.
struct VoteHistory: Hashable, Sendable {
  /// How a leader filled an index. An entry that it appended without a vote has no counts.
  struct Choice: Hashable, Sendable {
    let content: ContentID
    var votesForContent: Int = 0
    var voteCount: Int = 0
    /// The leader's self-approved entry, if it stood in for a vote that was not counted yet.
    var ownSlot: ContentID = .none
  }

  private enum Step: Hashable, Sendable {
    case voteArrived(NodeID, ContentID)
    case ackArrived(NodeID, Term)
    case counted(NodeID)
    case chosen(Choice)
  }

  private struct Item: Hashable, Sendable {
    let step: Step
    let index: LogIndex
    /// The node that counts.
    let node: NodeID
    let event: Int
  }

  private var items: [Item] = []

  /// More than the tallies on one screen are made of.
  private static let trimmedCount: Int = 400

  mutating func add(_ record: EventRecord) {
    func add(_ step: Step, at index: LogIndex, of node: NodeID) {
      items.append(Item(step: step, index: index, node: node, event: record.number))
    }
    for fact in record.facts {
      switch fact {
      case .delivered(let item) where item.message.kind == .fastVote && !item.message.reject:
        for entry in item.message.entries { add(.voteArrived(item.message.from, entry.content), at: entry.index, of: item.message.to) }
      case .delivered(let item) where item.message.kind == .appendResponse && !item.message.reject:
        add(.ackArrived(item.message.from, item.message.term), at: item.message.index, of: item.message.to)
      case .decision(let node, .fastVoteCounted(let index, let voter, _, _, _, _)): add(.counted(voter), at: index, of: node)
      case .decision(let node, .decided(let index, let content, let votesForContent, let votes, let ownSlot, _, _)):
        add(.chosen(Choice(content: content, votesForContent: votesForContent, voteCount: votes, ownSlot: ownSlot)), at: index, of: node)
      case .decision(let node, .appended(let index, _, let content, _)): add(.chosen(Choice(content: content)), at: index, of: node)
      default: break
      }
    }
  }

  mutating func append(_ later: VoteHistory) { items += later.items }

  mutating func keep(_ events: ClosedRange<Int>) { items.removeAll { !events.contains($0.event) } }

  mutating func trim() { items.removeFirst(max(items.count - Self.trimmedCount, 0)) }

  /// How the leader chose `content`, and whose votes it has counted since. Nil if the choice is not among the recent events.
  func choice(of content: ContentID, at index: LogIndex, by leader: NodeID) -> (choice: Choice, event: Int, laterVoters: [NodeID])? {
    var laterVoters: [NodeID] = []
    for item in items.reversed() where item.index == index && item.node == leader {
      if case .counted(let voter) = item.step { laterVoters.append(voter) }
      if case .chosen(let choice) = item.step, choice.content == content { return (choice, item.event, laterVoters) }
    }
    return nil
  }

  /// The nodes whose support for a committed entry reached `counter` after an event: votes on the fast track, and otherwise acknowledgements.
  func supporters(of entry: Entry, on track: CommitTrack, at counter: NodeID, after event: Int) -> [NodeID] {
    var supporters: [NodeID] = []
    for item in items where item.event > event && item.node == counter {
      switch item.step {
      case .voteArrived(let voter, let content) where track == .fast:
        if item.index == entry.index && content == entry.content { supporters.append(voter) }
      case .ackArrived(let voter, let term) where track == .classic:
        if item.index >= entry.index && term >= entry.term { supporters.append(voter) }
      default: break
      }
    }
    return supporters
  }
}
