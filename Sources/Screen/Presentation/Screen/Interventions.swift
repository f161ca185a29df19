import Raft
import RaftExplanation
import RaftSession
import RaftSimulation

/// Key commands whose effect depends on the cluster's current state.
struct Interventions {
  let run: Run
  let selectedNode: NodeID
  let repeats: Int?
  let keys: KeyMap

  private func isRunning(_ node: NodeID) -> Bool { run.cluster.running(node) != nil }

  /// The repeat count for small steps such as ticks, capped at 1000.
  var cappedRepeatCount: Int { min(repeats ?? 1, 1000) }

  /// The actions that open a prompt for a value to propose at the selected node.
  var valuePrompt: [ScreenAction] { [.open(PromptOverlay(.propose(selectedNode), suggestion: run.suggestedValue))] }

  /// Prompts for a key to read at the selected node.
  var readKeyPrompt: [ScreenAction] { [.open(PromptOverlay(.read(selectedNode), suggestion: run.firstKey(at: selectedNode) ?? "k"))] }

  /// Starts an election at the selected node.
  var campaign: [ScreenAction] {
    atSelected(
      .campaign(selectedNode), whileAlive: true, "is down and cannot start an election. Press \(keys.name(of: .restart)) to restart it.")
  }

  var crash: [ScreenAction] {
    atSelected(.crash(selectedNode, .now), whileAlive: true, "is already down. Press \(keys.name(of: .restart)) to restart it.")
  }

  /// Restarts the selected node. If the selected node is running and exactly one node is down, restarts the crashed node instead.
  var restart: [ScreenAction] {
    let down = run.nodeIDs.filter { !isRunning($0) }
    if isRunning(selectedNode), down.count == 1 { return [.apply(.restart(down[0]))] }
    return atSelected(.restart(selectedNode), whileAlive: false, "is already running. Press \(keys.name(of: .crash)) to crash it.")
  }

  /// Applies `input` if the selected node is in the required state (running if `isAlive`, down if not). Otherwise, shows `problem`.
  private func atSelected(_ input: Input, whileAlive isAlive: Bool, _ problem: String) -> [ScreenAction] {
    isRunning(selectedNode) == isAlive ? [.apply(input)] : [.problem("S\(selectedNode) \(problem)")]
  }

  var crashOfLeader: [ScreenAction] {
    guard let leader = run.leaderID else {
      return [.problem("There is no leader to crash. Press \(keys.name(of: .campaign)) to start an election.")]
    }
    return [.apply(.crash(leader, .now))]
  }

  /// Switches new proposals between the fast track and the classic track.
  var trackSwitch: [ScreenAction] {
    guard run.settings.fastPath else {
      return [.problem("This cluster has no fast track (rule R17). Start fastraft without --classic.")]
    }
    return [.apply(.fastProposals(!run.cluster.fastProposalsOn))]
  }

  /// Makes the selected node and the next running follower propose at the same time, so that they compete for one index.
  var contention: [ScreenAction] {
    let followers = run.runningFollowers
    let first = followers.contains(selectedNode) ? selectedNode : followers.first
    guard let first, let second = followers.first(where: { $0 > first }) ?? followers.first(where: { $0 != first }) else {
      return [.problem("Competing proposals need two running followers.")]
    }
    let values = run.suggestedValues(count: 2)
    return [.perform(.contend(zip([first, second], values).map { Contender(node: .id($0), value: $1) }))]
  }
}
