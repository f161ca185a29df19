import RaftSession
import RaftSimulation

extension ClusterScreen {
  /// Runs `step`, and animates the resulting message delivery if the cluster pane or the messages pane is visible.
  mutating func showing(_ step: (inout Run) -> EventRecord) -> EventRecord {
    // Copy the run before applying the step. The screen draws this copy until the animation ends.
    let before = isAnimationEnabled && playback.hasAnimatedPane && stack.isEmpty && !playback.play.isPlaying ? run : nil
    let time: UInt64 = shownTime ?? run.cluster.time
    let record = step(&run)
    playback.motion = before.flatMap { Motion(before: $0, from: time, record) }
    return record
  }

  /// Advances the animation.
  ///
  /// - Returns: Whether an animation was running.
  mutating func advanceAnimation(milliseconds: Int) -> Bool {
    guard var moving = playback.motion else { return false }
    let hasArrived = moving.elapse(milliseconds: milliseconds)
    playback.motion = hasArrived ? nil : moving
    return true
  }
}
