import ClusterViewBuilder
import Explanations
import Narration
import Raft
import Runs
import Simulation

/// The words and the buttons around the pictures of free play, which the web page shows as HTML.
package struct PlayCard: Hashable, Sendable {
  package struct Button: Hashable, Sendable {
    package let action: PlayAction
    package let label: String

    package var isPrimary: Bool { action == .next || action == .nextChart }

    init(_ action: PlayAction, _ label: String) {
      self.action = action
      self.label = label
    }
  }

  package let lead: String
  package let detail: String
  package var notice: String = ""
  package var isProblem: Bool = false
  /// The track of new proposals. Nil if there is no choice.
  package var usesFastTrack: Bool?
  /// Empty while a dialog has buttons of its own.
  package var buttons: [Button] = []
}

/// What a button of the stage does. Unlike a key, it never asks for a value or for nodes.
package enum PlayAction: String, Hashable, Sendable {
  /// Leaves the first screen.
  case begin
  case propose, collide, crashLeader, restart, elect, partition, heal, load, compare, stageRecovery, forecast, follow, why
  case useFastTrack, useClassicTrack
  case back, next, play, undo, startOver
  /// Goes from the end of a talk to free play.
  case leaveTalk
  case network, sweep, nextChart, otherSettings, leaveRace
}

extension PlayCard {
  /// The stage does not show the commands behind its buttons.
  mutating func show(_ notice: Notice?) {
    guard let notice, notice.kind != .command else { return }
    self.notice = notice.text
    isProblem = notice.kind == .problem
  }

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

  /// - Parameter network: Nil while the race has the network of the user's run.
  static func raceButtons(network: String?, isPlaying: Bool) -> [Button] {
    let actions = [
      Button(.propose, "Propose"), Button(.collide, "Collide"), Button(.crashLeader, "Crash leader"),
      Button(.network, network.map { "Network: \($0)" } ?? "Other network"), Button(.sweep, "When does it win?"),
      Button(.leaveRace, "Leave the race"),
    ]
    return actions + timeButtons(isPlaying: isPlaying)
  }

  static func sweepButtons(otherSettings: String) -> [Button] {
    [Button(.nextChart, "Next chart"), Button(.otherSettings, "Use " + otherSettings), Button(.leaveRace, "Back to the race")]
  }

  private static func leaderButton(in run: Run) -> Button {
    run.leaderID == nil ? Button(.elect, "Elect") : Button(.crashLeader, "Crash leader")
  }

  private static func timeButtons(isPlaying: Bool) -> [Button] {
    [Button(.back, "Back"), Button(.next, "Next delay"), Button(.play, isPlaying ? "Pause" : "Play")]
  }
}

extension Run {
  var firstCrashedNode: NodeID? { nodeIDs.first { cluster.running($0) == nil } }
}
