import RaftExport
import RaftLessons
import RaftSession
import RaftSimulation
import TerminalUI

extension ClusterScreen {
  /// The maximum number of events in an animated SVG, whose size grows with each.
  package static let animatedEventCountMax: Int = 300
  /// How many frames show the messages on their way between two events.
  private static let movingFrameCount: UInt64 = 5

  /// Returns an SVG that plays a range of events in a loop, starting with the state before the first.
  ///
  /// - Parameter part: The part of the screen to show, or nil for all of it.
  public func animation(of events: ClosedRange<Int>, part: ScreenPart?, size: Size, glyphs: GlyphSet, theme: Theme) -> ExportedText {
    let last: Int = min(events.upperBound, events.lowerBound + Self.animatedEventCountMax - 1)
    var screen: ClusterScreen = self
    screen.isAnimationEnabled = true
    var frames: [(buffer: CellBuffer, milliseconds: Int)] = []
    func addFrame(milliseconds: Int) {
      let buffer: CellBuffer? = part.map { part in screen.names.render { screen.buffer(of: part, from: nil, size: size, glyphs: glyphs) } }
      frames.append((buffer ?? screen.frame(size: size, glyphs: glyphs), milliseconds))
    }
    for event in max(events.lowerBound - 1, 0)...last {
      screen.show(event: event)
      addFrame(milliseconds: event == last ? 2500 : frames.isEmpty || !screen.source.milestoneNames.isEmpty ? 1200 : 300)
      guard event < last, part == nil || part == .cluster else { continue }
      for time in screen.movingTimes {
        screen.playback.scene = Playback.Scene(position: screen.bookmark, pace: Pace(at: time), headline: PlayingHeadline(nil))
        addFrame(milliseconds: 90)
      }
    }
    let title: String = (scenarioTitle ?? "fastraft") + (part.map { ": \($0.rawValue)" } ?? "")
    let truncation = ExportedText.Truncation(
      lastWritten: last, lastWanted: events.upperBound, limit: "\(Self.animatedEventCountMax) events")
    return ExportedText(
      SVGExport.animation(of: frames, theme: theme, ground: .matching(theme), title: title),
      truncation: last < events.upperBound ? truncation : nil)
  }

  /// The simulated times at which to draw the way to the next event, if it delivers a message that has far to go.
  private var movingTimes: [UInt64] {
    guard let run: Run = source.run, case .deliver(let number)? = run.input(of: run.cursor + 1),
      let message: InFlightMessage = run.cluster.network.message(number), message.dueAt > run.cluster.time
    else { return [] }
    let rest: UInt64 = message.dueAt - run.cluster.time
    let count: UInt64 = min((Self.movingFrameCount + 1) * rest / max(message.dueAt - message.sentAt, 1), Self.movingFrameCount + 1)
    return count < 2 ? [] : (1..<count).map { run.cluster.time + rest * $0 / count }
  }
}
