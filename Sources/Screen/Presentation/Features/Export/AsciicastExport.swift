import Exports
import Narration
import Pictures
import Races
import Runs
import TerminalUI

/// Writes an asciicast that steps through events, with a marker at each milestone.
struct AsciicastExport: StepwiseExport {
  static let stepsPerPiece: Int = 2
  /// Enough for at least 15 minutes of playback.
  private static let eventCountMax: Int = 3000

  private let film: ScreenFilm
  private let events: ClosedRange<Int>
  private var source: any EventSource
  private var recording: ScreenRecording
  private var cache = FrameCache()
  private var news = ShownNews()
  private var columns: ShownColumns?
  private var event: Int
  private var milliseconds: Int = 0

  init(_ film: ScreenFilm, of events: ClosedRange<Int>) {
    self.film = film
    self.events = events
    event = events.lowerBound
    source = film.screen.session.source
    recording = ScreenRecording(size: film.size, theme: film.theme, title: film.title)
    cache.backgroundRace = film.screen.cache.backgroundRace
  }

  var stepCount: Int { min(events.count, Self.eventCountMax + 1) }

  mutating func writeStep() {
    let before = source.bookmark
    source = source.moved(to: Bookmark(branch: source.bookmark.branch, event: event))
    var preferences = Preferences(themeName: film.theme.name, themeNames: [], keyMap: .standard, isMouseOn: false)
    preferences.messageNames = film.screen.session.preferences.messageNames
    var still = ClusterScreen(source, preferences, title: film.title)
    if let run = source.run {
      cache.backgroundRace.finish(run)
      if event == events.lowerBound { news.tell(since: event, in: run) } else { news.follow(from: before, in: run) }
      still.session.playback.news = news
      still.session.playback.scene = Playback.Scene(at: run, start: events.lowerBound)
    }
    still.input.columns = columns
    still.cache = cache
    let frame = still.frame(size: film.size, glyphs: film.glyphs)
    cache = still.cache
    columns = still.input.columns
    let milestones = source.milestoneNames
    let marker = milestones.isEmpty ? nil : "\(event) " + milestones.joined(separator: ", ")
    recording.add(frame, atMilliseconds: milliseconds, marker: marker)
    milliseconds += marker == nil ? ScreenFilm.Hold.event : ScreenFilm.Hold.milestone
    event += 1
  }

  func finish() -> ExportedText {
    let truncation = ScreenFilm.truncation(of: events, after: events.lowerBound + Self.eventCountMax, limit: "3,000 events")
    return ExportedText(recording.cast.text, truncation: truncation)
  }
}
