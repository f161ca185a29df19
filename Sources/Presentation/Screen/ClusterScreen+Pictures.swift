import RaftExport
import RaftSession
import TerminalUI

extension ClusterScreen {
  private static let millisecondsPerEvent: Int = 300
  private static let millisecondsPerMilestone: Int = 1200
  /// The maximum number of events in an exported recording, which is enough for at least 15 minutes of playback.
  private static let recordedEventCountMax: Int = 3000

  /// Exports the screen or one of its parts. The asciicast format records the whole run instead of a single frame.
  public mutating func picture(_ format: PictureFormat, of part: ScreenPart?, size: Size, glyphs: GlyphSet, theme: Theme) -> String? {
    if let part { return picture(format, of: part, from: nil, size: size, glyphs: glyphs, theme: theme) }
    let title: String = scenarioTitle ?? "fastraft"
    switch format {
    case .asciicast: return recording(of: source.recordedEvents, size: size, theme: theme, glyphs: glyphs).text
    case .svg: return SVGExport.text(of: frame(size: size, glyphs: glyphs), theme: theme, ground: .matching(theme), title: title)
    case .text: return frame(size: size, glyphs: glyphs).picture() + "\n"
    }
  }

  /// Returns the point at which an exported screen recording of `events` would be truncated, or nil if all of the events fit.
  package static func truncation(ofRecording events: ClosedRange<Int>) -> ExportedText.Truncation? {
    let last: Int = events.lowerBound + recordedEventCountMax
    return last < events.upperBound ? ExportedText.Truncation(lastWritten: last, lastWanted: events.upperBound, limit: "3,000 events") : nil
  }

  /// The events that a screen recording covers by default.
  public var recordedEvents: ClosedRange<Int> { source.recordedEvents }

  /// Returns an asciicast recording that steps through the events, with a marker at each milestone.
  public func recording(of events: ClosedRange<Int>, size: Size, theme: Theme, glyphs: GlyphSet) -> ExportedText {
    let title: String = scenarioTitle ?? "fastraft"
    var recording: ScreenRecording = ScreenRecording(size: size, theme: theme, title: title)
    var (time, state): (Int, any EventSource) = (0, source)
    var preferences = Preferences(themeName: theme.name, themeNames: [], keyMap: .standard, isMouseOn: false)
    preferences.messageNames = self.preferences.messageNames
    for event in events.prefix(Self.recordedEventCountMax + 1) {
      state = state.moved(to: Bookmark(branch: bookmark.branch, event: event))
      var screen = ClusterScreen(state, preferences, title: title)
      let milestones = state.milestoneNames
      let marker: String? = milestones.isEmpty ? nil : "\(event) " + milestones.joined(separator: ", ")
      recording.add(screen.frame(size: size, glyphs: glyphs), atMilliseconds: time, marker: marker)
      time += marker == nil ? Self.millisecondsPerEvent : Self.millisecondsPerMilestone
    }
    return ExportedText(recording.cast.text, truncation: Self.truncation(ofRecording: events))
  }
}
