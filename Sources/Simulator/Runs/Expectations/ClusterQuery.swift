import Raft
import Simulation

/// A question about the cluster's state. An ``Expectation`` compares its answer with a value, and a lesson with a phrase of its text.
/// The comments give a lesson's spelling of each query and of its answers.
package enum ClusterQuery: Hashable, Sendable {
  /// `leader`: the leader's name, such as `S1`, or `nobody`
  case leader
  /// `term NODE`: the node's current term
  case term(NodeSelector)
  /// `role NODE`: `leader`, `candidate`, `follower` …
  case role(NodeSelector)
  /// `state NODE`: `up` or `down`
  case state(NodeSelector)
  /// `log NODE`: the node's log, such as `[·1]= [x1]`
  case log(NodeSelector)
  /// `slot NODE INDEX`: the value of the node's self-approved entry at that index, or `nothing`
  case slot(NodeSelector, LogIndex)
  /// `held NODE INDEX`: the value of the node's log entry or self-approved entry at that index, or `nothing`
  case held(NodeSelector, LogIndex)
  /// `holders INDEX VALUE`: the live nodes that have the value at that index, such as `S1, S2 and S4`, or `nobody`
  case holders(LogIndex, String)
  /// `committed INDEX`: the value committed at that index, or `nothing`
  case committed(LogIndex)
  /// `track INDEX`: the track that committed the index (`fast` or `classic`), or `none`
  case track(LogIndex)
  /// `aware INDEX`: the live nodes that know that the index is committed
  case aware(LogIndex)
  /// `index VALUE`: the index at which the value is committed, or `nowhere`
  case index(String)
  /// `commit NODE`: the highest index that the node knows to be committed, on either track, or 0 if it is down
  case knownCommit(NodeSelector)
  /// The node's classic commit index, which is what `commit NODE INDEX` means in an expectation. A lesson has no word for it.
  case classicCommit(NodeSelector)
  /// `applied NODE`: the node's applied index
  case applied(NodeSelector)
  /// `commit-indexes NODE` or `frontiers NODE`: the node's classic commit index, such as `6`, or `6+1` if its fast commit index is one higher
  case commitIndexes(NodeSelector)
  /// `compacted NODE`: the last compacted index, or 0
  case compacted(NodeSelector)
  /// `next NODE`: the index of the next entry that the leader will send to the node
  case nextIndex(NodeSelector)
  /// `match NODE`: the highest index at which the leader knows the node's log to match its own
  case matchIndex(NodeSelector)
  /// `timer NODE`: the ticks until the node's election timeout, or `none` if it leads or is down
  case timer(NodeSelector)
  /// `delays [everywhere]`: the message delays until the leader (or every live node) knew that the newest proposal was committed
  case delays(isEverywhere: Bool)
  /// `delays at NODE`: the same for one node, such as the proposer
  case delaysAt(NodeSelector)
  /// `messages [KIND] [INDEX] [from NODE] [to NODE]`: the number of matching messages in flight
  case messages(MessagePattern)
  /// `votes INDEX [VALUE]`: the number of fast votes that the leader has counted at that index
  case votes(LogIndex, String?)
  /// `fast-track`: `open` or `closed`
  case fastTrack
  /// `broken`: the safety properties that were broken, or `none`
  case broken
  /// `value NODE KEY`: the key's value in the node's store, or `nothing`
  case value(NodeSelector, String)
  /// `read NODE KEY`: the result of the node's last read of the key, or `nothing`
  case read(NodeSelector, String)
}
