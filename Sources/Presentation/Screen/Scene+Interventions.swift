import Raft
import RaftExplanation
import RaftSession
import RaftSimulation

/// What keys do to the cluster, where that depends on how it stands.
extension Scene {
  private var selectedNode: NodeID { circumstances.selectedNode }
  private var repeats: Int? { circumstances.repeats }

  /// The row of the selected node.
  private var selectedRow: NodeRow? { view.rows.first { $0.id == selectedNode } }

  /// How often a key acts that does a little each time.
  var repeatsAtOnce: Int { min(repeats ?? 1, 1000) }

  /// Asks for a value to propose at the selected node.
  var askingForValue: [Order] { [.open(PromptOverlay(.propose(selectedNode), suggestion: run.suggestedValue))] }

  /// Asks for a key to read at the selected node.
  var askingForKey: [Order] { [.open(PromptOverlay(.read(selectedNode), suggestion: selectedRow?.keyValues.first?.key ?? "k"))] }

  /// Lets the selected node start an election.
  var campaign: [Order] {
    atSelected(.campaign(selectedNode), whileAlive: true, "is down and cannot campaign. Press \(keys.name(of: .restart)) to restart it.")
  }

  /// Crashes the selected node.
  var crash: [Order] { atSelected(.crash(selectedNode, .now), whileAlive: true, "is already down. Press \(keys.name(of: .restart)) to restart it.") }

  /// Restarts the selected node; where that one runs, the only one that is down.
  var restart: [Order] {
    let down = view.rows.filter { !$0.isAlive }
    if selectedRow?.isAlive == true, down.count == 1 { return [.act(.restart(down[0].id))] }
    return atSelected(.restart(selectedNode), whileAlive: false, "is already running. Press \(keys.name(of: .crash)) to crash it.")
  }

  /// An input for the selected node while it is up, or while it is down; otherwise why not.
  private func atSelected(_ input: Input, whileAlive isAlive: Bool, _ objection: String) -> [Order] {
    (selectedRow?.isAlive ?? !isAlive) == isAlive ? [.act(input)] : [.problem("S\(selectedNode) \(objection)")]
  }

  /// Crashes the leader.
  var crashOfLeader: [Order] {
    guard let leader = run.leaderID else {
      return [.problem("There is no leader to crash. Press \(keys.name(of: .campaign)) to start an election.")]
    }
    return [.act(.crash(leader, .now))]
  }

  /// Lets new proposals go the other way than now.
  var trackSwitch: [Order] {
    guard view.fastPath else {
      return [.problem("This cluster has no fast track (R17). Start fastraft without --classic.")]
    }
    return [.act(.fastProposals(!view.fastProposalsOn))]
  }

  /// Lets the selected node and the next live follower propose at the same moment, so that they aim at the same index.
  var contention: [Order] {
    let view = view
    let followers = view.rows.filter { $0.isAlive && $0.id != view.leader }.map(\.id)
    let first = followers.contains(selectedNode) ? selectedNode : followers.first
    guard let first, let second = followers.first(where: { $0 > first }) ?? followers.first(where: { $0 != first }) else {
      return [.problem("Contention needs two running followers.")]
    }
    let values = run.suggestedValues(count: 2)
    return [.perform(.contend(zip([first, second], values).map { Contender(node: .id($0), value: $1) }))]
  }
}
