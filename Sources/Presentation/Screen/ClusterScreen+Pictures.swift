import RaftExport
import RaftSession
import RaftSimulation
import TerminalUI

extension ClusterScreen {
  /// What is on the screen or in a part of it, or, as a recording, every event of the run up to its end.
  public mutating func picture(_ format: PictureFormat, of part: ScreenPart?, size: Size, glyphs: GlyphSet, theme: Theme) -> String? {
    if let part { return picture(format, of: part, from: nil, size: size, glyphs: glyphs, theme: theme) }
    let title = scenarioTitle ?? "fastraft"
    switch format {
    case .asciicast: return recording(of: 0...run.eventCount, size: size, theme: theme, glyphs: glyphs)
    case .svg: return SVGExport.text(of: frame(size: size, glyphs: glyphs), theme: theme, ground: .suiting(theme), title: title)
    case .text: return frame(size: size, glyphs: glyphs).picture() + "\n"
    }
  }

  /// A recording that steps through some of the run's events, with a marker at each milestone.
  public func recording(of events: ClosedRange<Int>, size: Size, theme: Theme, glyphs: GlyphSet) -> String {
    Self.recording(of: run, events: events, title: scenarioTitle ?? "fastraft", size: size, theme: theme, glyphs: glyphs).text
  }

  /// How long an event stays, and how long one that a timeline marks.
  private static let millisecondsAnEvent = 300
  private static let millisecondsAMilestone = 1200
  private static let eventCountMax = 3000

  private static func recording(
    of run: Run, events: ClosedRange<Int>, title: String, size: Size, theme: Theme, glyphs: GlyphSet
  ) -> Asciicast {
    var recording = ScreenRecording(size: size, theme: theme, title: title)
    var (time, state) = (0, run)
    for event in events.prefix(eventCountMax + 1) {
      state.seek(to: event)
      let kinds = run.milestones.filter { $0.event == event }.map(\.kind.name)
      var model = ClusterScreen(run: state, scenarioTitle: title)
      let marker = kinds.isEmpty ? nil : "\(event) \(kinds.joined(separator: ", "))"
      recording.add(model.frame(size: size, glyphs: glyphs), atMilliseconds: time, marker: marker)
      time += kinds.isEmpty ? millisecondsAnEvent : millisecondsAMilestone
    }
    return recording.cast
  }
}
