import Explanations
import Raft
import Runs
import Simulation

/// Key commands whose effect depends on the cluster's current state.
struct Interventions {
  let run: Run
  /// The first named node, or else the selected one.
  let selectedNode: NodeID
  let repeats: Int?
  let keys: KeyMap
  /// The nodes that the number before the key names.
  var namedNodes: [NodeID] = []

  private func isRunning(_ node: NodeID) -> Bool { run.cluster.running(node) != nil }

  /// The repeat count for small steps such as ticks, capped at 1000.
  var cappedRepeatCount: Int { min(repeats ?? 1, 1000) }

  /// Prompts for a value to propose.
  var valuePrompt: [ScreenAction] {
    let prompt = PromptOverlay(.propose(runningNode), suggestion: run.suggestedValue)
    return whileRunning(runningNode, .open(prompt), "is down and cannot take a value")
  }

  /// Prompts for a key to read.
  var readKeyPrompt: [ScreenAction] {
    let prompt = PromptOverlay(.read(runningNode), suggestion: run.firstKey(at: runningNode) ?? "k")
    return whileRunning(runningNode, .open(prompt), "is down and cannot serve a read")
  }

  /// The selected node or, if it is down and the user has named none, the first running follower, or else the leader.
  var runningNode: NodeID {
    guard namedNodes.isEmpty && !isRunning(selectedNode) else { return selectedNode }
    return run.runningFollowers.first ?? run.leaderID ?? selectedNode
  }

  /// The selected node or, if it is running and the user has named none, the first that is down.
  var nodeToRestart: NodeID {
    guard namedNodes.isEmpty && isRunning(selectedNode) else { return selectedNode }
    return run.nodeIDs.first { !isRunning($0) } ?? selectedNode
  }

  var campaign: [ScreenAction] {
    whileRunning(runningNode, .apply(.campaign(runningNode)), "is down and cannot start an election")
  }

  var crash: [ScreenAction] { whileRunning(selectedNode, .apply(.crash(selectedNode, .now)), "is already down") }

  var restart: [ScreenAction] {
    guard isRunning(nodeToRestart) else { return [.apply(.restart(nodeToRestart))] }
    return [.problem("\(nodeName(selectedNode)) is already running. Press \(keyText(of: .crash, at: selectedNode)) to crash it.")]
  }

  /// Returns `action` if the node is running, and otherwise a notice with `problem`.
  private func whileRunning(_ node: NodeID, _ action: ScreenAction, _ problem: String) -> [ScreenAction] {
    [isRunning(node) ? action : refusal(at: node, problem)]
  }

  private func refusal(at node: NodeID, _ problem: String) -> ScreenAction {
    .problem("\(nodeName(node)) \(problem). Press \(keyText(of: .restart, at: node)) to restart it.")
  }

  /// The keys that perform an action at a node, in the way that the user has chosen it.
  private func keyText(of action: Action, at node: NodeID) -> String { (namedNodes.isEmpty ? "" : "\(node)") + keys.name(of: action) }

  var crashOfLeader: [ScreenAction] {
    guard let leader = run.leaderID else {
      return [.problem("There is no leader to crash. Press \(keys.name(of: .campaign)) to start an election.")]
    }
    return [.apply(.crash(leader, .now))]
  }

  /// Switches new proposals between the fast track and the classic track.
  var trackSwitch: [ScreenAction] {
    guard run.settings.fastPath else {
      return [.problem("This cluster has no fast track (rule R17). :new starts one that has.")]
    }
    return [.apply(.fastProposals(!run.cluster.fastProposalsOn))]
  }

  /// Makes nodes propose at the same time, so that they compete for one index. Unless the user has named several, they are the selected
  /// node and the next running follower.
  var contention: [ScreenAction] {
    if let down = namedNodes.first(where: { !isRunning($0) }) { return [refusal(at: down, "is down and cannot take a value")] }
    if namedNodes.count > 1 { return [contention(at: namedNodes)] }
    let followers = run.runningFollowers
    let first = namedNodes.first ?? (followers.contains(selectedNode) ? selectedNode : followers.first)
    guard let first, let second = followers.first(where: { $0 > first }) ?? followers.first(where: { $0 != first }) else {
      return [.problem("Competing proposals need two running followers.")]
    }
    return [contention(at: [first, second])]
  }

  private func contention(at nodes: [NodeID]) -> ScreenAction {
    let values = run.suggestedValues(count: nodes.count)
    return .perform(.contend(zip(nodes, values).map { Contender(node: .id($0), value: $1) }))
  }
}

extension Session {
  func interventions(for press: KeyPress) -> Interventions? {
    let node = press.nodes.first ?? selection.node
    return run.map { Interventions(run: $0, selectedNode: node, repeats: press.count, keys: keys, namedNodes: press.nodes) }
  }
}
