import Runs
import Simulation

extension Session {
  mutating func elapse(milliseconds: Int, _ around: Playback.Surroundings) -> Playback.Update {
    let simulated = content.simulation?.lend { playback.elapse(milliseconds: milliseconds, in: &$0.run, around) }
    return simulated ?? playback.elapse(milliseconds: milliseconds, replaying: source, around)
  }

  mutating func autoplay(_ isOn: Bool) -> [ScreenAction] {
    playback.play.isPlaying = false
    playback.autoplay = Autoplay()
    return [isOn ? .startAutoplay : .inform("autoplay is off")]
  }

  /// At the end of the run, autoplay begins again.
  mutating func startAutoplay() -> [ScreenAction] {
    if source.eventCount == 0 { return [.problem("there are no events to play; :open NAME opens a scenario")] }
    let rewinding = cursor == source.eventCount ? seek(to: 0) : []
    return rewinding + autoplayFromHere
  }

  var autoplayFromHere: [ScreenAction] { [.resumeAutoplay, Playback.autoplayNotice(keys), .showNewest] }

  mutating func resumeAutoplay() -> [ScreenAction] {
    playback.autoplay.isOn = true
    guard isReadOnly else { return [.read(.resume)] }
    playback.wait(source.autoplayStep)
    return []
  }

  mutating func playOrPause() -> [ScreenAction] {
    let isFollowing = !playback.play.isPlaying && !playback.autoplay.isOn && run?.isAtLiveHead == true
    let keyMap = preferences.keyMap
    if isFollowing, let actions = live?.togglePause(keyMap) { return actions }
    let feedback = playback.togglePlaying(keys)
    if playback.play.isPlaying { content.simulation?.leaveUndoneAction() }
    return playback.autoplay.isRunning ? [.resumeAutoplay, feedback] : [feedback]
  }

  /// Calls `step`. If that takes a single step or a wave, animates the deliveries.
  mutating func animating(isWave: Bool, _ step: (inout Session) -> [ScreenAction]) -> [ScreenAction] {
    guard playback.isMovingPicture, !playback.play.isPlaying, let start = run else { return step(&self) }
    let before = Motion.Before(run: start, script: script)
    let time = playback.shownTime(at: start.bookmark) ?? start.cluster.time
    let actions = step(&self)
    guard cursor > start.cursor, let record = run?.record(of: cursor) else { return actions }
    if isWave {
      playback.motion = Motion(waveAfter: before, from: time, endingWith: record)
    } else if cursor == start.cursor + 1 {
      playback.motion = Motion(before: before, from: time, record)
    }
    return actions
  }
}
