import RaftSession
import RaftSimulation

extension ClusterScreen {
  /// Makes a step of one event, and lets it be seen where there is a diagram to see it in.
  mutating func showing(milliseconds: Int = Motion.usualMilliseconds, _ step: (inout Run) -> EventRecord) -> EventRecord {
    // The copy is needed for as long as the message travels only.
    let before = hasMotion && playback.hasStage && stack.isEmpty ? run : nil
    let record = step(&run)
    playback.motion = before.flatMap { Motion(before: $0, record, milliseconds: milliseconds) }
    return record
  }

  /// Lets a message travel on.
  ///
  /// - Returns: whether there is one.
  mutating func moveOn(milliseconds: Int) -> Bool {
    guard var moving = playback.motion else { return false }
    let hasArrived = moving.elapse(milliseconds: milliseconds)
    playback.motion = hasArrived ? nil : moving
    return true
  }
}
