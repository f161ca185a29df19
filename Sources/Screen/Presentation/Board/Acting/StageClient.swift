import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation

/// The client behind a stage's buttons. Like a real one, it waits for an election and finds the leader.
struct StageClient {
  private let run: Run
  /// The events that the client has to wait for, and the cluster after them.
  private let waiting: [Input]
  private let cluster: Cluster

  private static let noLeader = ScreenAction.problem("No leader can be elected. Restart a node, or heal the network.")

  init(of run: Run) {
    let election = run.leaderID == nil ? Rehearsal.sequel(of: run.cluster) : nil
    self.run = run
    waiting = election?.inputs ?? []
    cluster = election?.state ?? run.cluster
  }

  /// Writes at the leader, and to the store's key if it has one.
  var write: [ScreenAction] {
    guard let leader = cluster.leader else { return [Self.noLeader] }
    guard let key = run.firstKey(at: leader) else { return send(.apply(.propose(node: leader, value: run.suggestedValue))) }
    return send(.apply(.put(node: leader, key: key, value: "\(run.requestCount + 1)")))
  }

  /// The same, but asks for the value.
  var writePrompt: [ScreenAction] {
    guard let leader = cluster.leader else { return [Self.noLeader] }
    let suggestion = run.firstKey(at: leader).map { "\($0)=\(run.requestCount + 1)" } ?? run.suggestedValue
    return send(.open(PromptOverlay(.propose(leader), suggestion: suggestion)))
  }

  /// Only a follower's proposal shows what the fast track changes.
  func proposal(preferring selected: NodeID) -> [ScreenAction] {
    guard let leader = cluster.leader else { return [Self.noLeader] }
    let node = followers(of: leader, from: selected).first ?? leader
    return send(.apply(.propose(node: node, value: run.suggestedValue)))
  }

  func collision(preferring selected: NodeID) -> [ScreenAction] {
    guard let leader = cluster.leader else { return [Self.noLeader] }
    let nodes = Array(followers(of: leader, from: selected).prefix(2))
    return send(nodes.count == 2 ? .atNodes(.contend, nodes) : .main(.contend))
  }

  private func send(_ request: ScreenAction) -> [ScreenAction] { waiting.map { .apply($0) } + [request] }

  /// The running nodes that can reach the leader, in order from `first` on.
  private func followers(of leader: NodeID, from first: NodeID) -> [NodeID] {
    let running = run.nodeIDs.filter { $0 != leader && cluster.running($0) != nil }
    let connected = running.filter { cluster.isConnected($0, leader) }
    return connected.filter { $0 >= first } + connected.filter { $0 < first }
  }
}
