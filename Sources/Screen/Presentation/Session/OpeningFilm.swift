import ClusterViewBuilder
import Explanations
import Narration
import Raft
import Runs
import Simulation

/// What the first screen shows: one commit, on a copy of the new cluster. It plays once, and rests on that commit.
struct OpeningFilm: Sendable {
  private var run: Run
  private var playback = Playback()
  /// The film's last frame, which is all that a screen without motion shows.
  private let end: Run

  /// More events than a commit takes among nine nodes.
  private static let eventCountMax: Int = 400

  /// Returns nil if the cluster commits nothing.
  init?(_ session: Session) {
    guard var run = session.run else { return nil }
    let start = run.cursor + 1
    guard (try? run.perform(line: "propose \(session.selection.node) x")) != nil else { return nil }
    while !run.hasCommittedRequest {
      guard run.cursor < start + Self.eventCountMax else { return nil }
      run.apply(run.nextStepInput())
    }
    end = run
    self.run = run.moved(to: start)
    if start < end.cursor { playback.startMovement(to: end.cursor, in: self.run) }
    playback.isAnimated = true
    playback.hasAnimatedPane = true
  }

  /// The session with the film in place of its own run.
  func shown(in session: Session) -> Session {
    var shown = session
    let isMoving = session.playback.isAnimated && playback.movement != nil
    shown.content.simulation?.run = isMoving ? run : end
    shown.playback = isMoving ? playback : Playback()
    return shown
  }

  func wakeAfterMilliseconds(_ around: Playback.Surroundings) -> Int? {
    playback.movement == nil ? nil : playback.wakeAfterMilliseconds(of: run, around)
  }

  /// Returns whether the picture has changed.
  mutating func elapse(milliseconds: Int, _ around: Playback.Surroundings) -> Bool {
    playback.movement != nil && playback.elapse(milliseconds: milliseconds, in: &run, around).needsRedraw
  }
}
