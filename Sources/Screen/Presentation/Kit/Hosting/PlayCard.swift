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
  case network, sweep, nextChart, leaveRace
}

extension PlayCard {
  /// The stage does not show the commands behind its buttons.
  mutating func show(_ notice: Notice?) {
    guard let notice, notice.kind != .command else { return }
    self.notice = notice.text
    isProblem = notice.kind == .problem
  }

  static func timeButtons(isPlaying: Bool) -> [Button] {
    [Button(.back, "Back"), Button(.next, "Next delay"), Button(.play, isPlaying ? "Pause" : "Play")]
  }
}

extension Run {
  var firstCrashedNode: NodeID? { nodeIDs.first { cluster.running($0) == nil } }
}
