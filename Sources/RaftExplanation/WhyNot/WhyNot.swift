import Raft
import RaftSession
import RaftSimulation

/// What is missing for something to happen: the numbers as they stand, and every minimal set of messages in flight whose delivery would
/// make it happen.
public struct WhyNot: Hashable, Sendable {
  /// What is asked about.
  public enum Subject: Hashable, Sendable {
    /// That an index is committed: with this value, or, with nil, with any.
    case commit(index: LogIndex, content: ContentID?)
    /// That a node is elected.
    case elect(NodeID)
    /// That the fast track opens.
    case fastTrack
    /// That a read is answered, by its number in the run.
    case read(Int)
    /// That a node has caught up with the leader.
    case lag(NodeID)
  }

  /// Something that helps: a message that arrives, or writes that reach a slow disk.
  public struct Step: Hashable, Sendable {
    /// The number of the message; nil where it is about writes.
    public var message: MessageNumber?
    /// What kind of message it is.
    public var kind: MessageKind?
    /// The direction in which it travels; of writes, from their node to whom it matters.
    public var link: Link
    /// Whether it does not help by itself, but by what its receiver answers to this node; the answer has to be delivered too.
    public var answerTo: NodeID?
    /// How many of the writes that wait at the first node of ``link`` reach its disk; 0 where it is about messages.
    public var writeCount = 0
    /// Whether all that follows from it happens too: what is sent for it arrives, and so on.
    public var isFollowed = false
    /// Whether it is all that is on its way, with whatever follows from it, until only clocks could go on.
    public var isEverything = false
    /// The same in words: `17 MsgFastVote S5>S1`, or `12 MsgFastProp S3>S4 and its answer to S1`.
    public var text: String
  }

  /// A minimal set: delivered in this order it makes the thing happen; without any one of its steps it does not. Without steps, what comes first
  /// (``WhyNot/opening``) is enough.
  public struct Way: Hashable, Sendable {
    /// The deliveries.
    public var steps: [Step]
    /// What then happens, in words, and what is lost by it: `2 = x commits on the fast track`.
    public var outcome: String
    /// What is lost by it.
    var loss = Loss()
    /// The same in words.
    public var text: String { steps.isEmpty ? outcome : steps.map(\.text).joined(separator: " + ") + ": " + outcome }
  }

  /// A count that has to be reached.
  public struct Need: Hashable, Sendable {
    /// What is counted: `votes for x on the fast track`.
    public var what: String
    /// Who is counted already.
    public var nodes: [NodeID]
    /// How many it takes.
    public var needed: Int
    /// How many are missing.
    public var short: Int { max(0, needed - nodes.count) }
    /// The same in words: `fast track: 3 of 4 votes for x (S1, S2 and S4), 1 more`.
    public var text: String
  }

  /// A node that does not help yet, and why.
  public struct Obstacle: Hashable, Sendable {
    /// The node.
    public var node: NodeID
    /// Why, in words.
    public var text: String
  }

  /// What was asked about.
  public var subject: Subject
  /// The value that is meant by an index: only its commit answers the question. Nil where any value does.
  public var expected: Entry?
  /// Whether it has happened already; then there is nothing missing.
  public var hasHappened: Bool
  /// Whether it can never happen, whatever arrives and however long one waits; ``headline`` says why, and there is nothing else to say.
  public var isOutOfQuestion = false
  /// How things stand, in one line.
  public var headline: String
  /// What has to come first, in order, and can only be done by hand: the node has to stand for election, and a slow disk has to write that.
  public var opening: [Input] = []
  /// The counts.
  public var needs: [Need] = []
  /// Everybody who does not help yet.
  public var obstacles: [Obstacle] = []
  /// The minimal sets, the smallest first, the oldest messages first.
  public var ways: [Way] = []
  /// What time alone brings, where no set does it; nil where a few election timeouts change nothing of it.
  public var wait: Wait?
  /// Whether all sets were tried that could be smaller; the search gives up after ``WhyNotSearch/deliveryCountMax`` trials.
  public var isComplete = true
  /// The rule to cite.
  public var rule: Rule?
}
