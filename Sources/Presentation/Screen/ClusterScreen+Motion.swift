import RaftSession
import RaftSimulation

extension ClusterScreen {
  /// Performs one step, and animates it if a diagram is visible.
  mutating func showing(milliseconds: Int = Motion.usualMilliseconds, _ step: (inout Run) -> EventRecord) -> EventRecord {
    // This copy of the run lives only until the animation ends.
    let before = hasMotion && playback.hasAnimatedPane && stack.isEmpty ? run : nil
    let record = step(&run)
    playback.motion = before.flatMap { Motion(before: $0, record, milliseconds: milliseconds) }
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
