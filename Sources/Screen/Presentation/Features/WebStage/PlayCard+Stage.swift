import ClusterViewBuilder
import Explanations
import Runs
import Simulation

extension PlayCard {
  static func buttons(for run: Run, isPlaying: Bool) -> [Button] {
    let hasCutLinks = !run.cluster.network.cutLinks.isEmpty
    var buttons = [Button(.propose, "Propose"), Button(.collide, "Collide"), leaderButton(in: run)]
    if let down = run.firstCrashedNode { buttons.append(Button(.restart, "Restart \(nodeName(down))")) }
    buttons.append(hasCutLinks ? Button(.heal, "Heal") : Button(.partition, "Partition"))
    buttons.append(Button(.load, "Many requests"))
    if run.requestCount > 0 { buttons.append(Button(.follow, "Follow")) }
    if run.settings.fastPath { buttons.append(Button(.compare, "Compare with classic")) }
    buttons.append(run.leaderID == nil ? Button(.forecast, "Who can win?") : Button(.stageRecovery, "Recover a value"))
    return buttons + [Button(.why, "Why?")] + timeButtons(isPlaying: isPlaying)
  }

  private static func leaderButton(in run: Run) -> Button {
    run.leaderID == nil ? Button(.elect, "Elect") : Button(.crashLeader, "Crash leader")
  }
}
