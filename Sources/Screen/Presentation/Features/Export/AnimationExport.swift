import Exports
import Raft
import Runs
import Simulation
import TerminalUI

/// Writes an SVG that plays events in a loop, starting with the state before the first.
struct AnimationExport: StepwiseExport {
  static let stepsPerPiece: Int = 2
  /// The file grows with each event.
  private static let eventCountMax: Int = 300
  /// Into how many steps the way of a message is divided.
  private static let stepsPerFlight: UInt64 = 6

  private let film: ScreenFilm
  private let wanted: ClosedRange<Int>
  private let events: ClosedRange<Int>
  private let part: ScreenPart?
  private var screen: ClusterScreen
  private var animation: SVGAnimation
  private var event: Int

  init(_ film: ScreenFilm, of wanted: ClosedRange<Int>, part: ScreenPart?) {
    self.film = film
    self.wanted = wanted
    self.part = part
    event = max(wanted.lowerBound - 1, 0)
    events = event...min(wanted.upperBound, wanted.lowerBound + Self.eventCountMax - 1)
    animation = SVGAnimation(theme: film.theme, ground: .matching(film.theme))
    screen = ScreenExport(film.screen).still
    screen.isAnimationEnabled = true
  }

  var stepCount: Int { events.count }

  mutating func writeStep() {
    defer { event += 1 }
    screen.play(to: event, from: events.lowerBound)
    if event == events.upperBound { return addFrame(milliseconds: ScreenFilm.Hold.last) }
    let isHeld = event == events.lowerBound || !screen.session.source.milestoneNames.isEmpty
    addFrame(milliseconds: isHeld ? ScreenFilm.Hold.milestone : ScreenFilm.Hold.event)
    guard part == nil || part == .cluster else { return }
    for time in screen.simulatedRun.map(Self.movingTimes) ?? [] {
      screen.session.playback.scene?.pace = Pace(at: time)
      addFrame(milliseconds: ScreenFilm.Hold.moving)
    }
  }

  func finish() -> ExportedText {
    let name = film.title + (part.map { ": \($0.rawValue)" } ?? "")
    let truncation = ScreenFilm.truncation(of: wanted, after: events.upperBound, limit: "\(Self.eventCountMax) events")
    return ExportedText(animation.text(title: name), truncation: truncation)
  }

  private mutating func addFrame(milliseconds: Int) {
    let cropped = part.map { ScreenExport(screen).buffer(of: $0, from: nil, size: film.size, glyphs: film.glyphs) }
    let frame = cropped ?? screen.frame(size: film.size, glyphs: film.glyphs)
    animation.add(frame, milliseconds: milliseconds)
  }

  /// The simulated times at which to draw the way to the next event, if it delivers a message that has far to go.
  private static func movingTimes(in run: Run) -> [UInt64] {
    guard case .deliver(let number)? = run.input(of: run.cursor + 1), let message = run.cluster.network.message(number) else { return [] }
    let now = run.cluster.time
    guard message.dueAt > now else { return [] }
    let rest = message.dueAt - now
    let flight = max(message.dueAt - message.sentAt, 1)
    let stepCount = min(stepsPerFlight * rest / flight, stepsPerFlight)
    return stepCount < 2 ? [] : (1..<stepCount).map { now + rest * $0 / stepCount }
  }
}
