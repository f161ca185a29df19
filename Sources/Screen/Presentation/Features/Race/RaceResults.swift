import ClusterView
import ClusterViewBuilder
import Pictures
import Races
import Raft
import Runs
import Simulation
import TerminalUI

/// As many of a race's latest proposals as fit, each as a pair of results with the winner and the margin.
struct RaceResults {
  private let mode: RaceMode
  private(set) var pairs: ResultPairs

  init(_ mode: RaceMode, size: Size, glyphs: GlyphSet) {
    self.mode = mode
    pairs = ResultPairs(size: size, isTimeScale: mode.unit == .time, glyphs: glyphs)
    for row in mode.report.rows.reversed() {
      let results = [CommitTrack.fast, .classic].compactMap { mode.race.result(of: row, on: $0) }
      guard pairs.prepend(results, notes: notes(on: row)) else { break }
    }
  }

  var title: String {
    let rows = mode.report.rows
    if pairs.count < rows.count { return "Results: the last \(pairs.count) of \(rows.count)" }
    return "Results in message delays" + (mode.unit == .time ? ", to scale in time" : "")
  }

  /// The line under a pair says where it was proposed and who won.
  private func notes(on row: RaceRow) -> [StyledText] {
    let origin = mode.race.fast.settings.siteName(of: row.request.client) ?? nodeName(row.request.client)
    return [StyledText("  from \(origin): ", .dim) + verdict(on: row)]
  }

  private func verdict(on row: RaceRow) -> StyledText {
    if let lead = RaceLead(row, unit: mode.unit) {
      return StyledText(lead.text, lead.track.map { Style(($0 == .fast ? row.fastMode : .classic).role, .bold) } ?? Style(.dim))
    }
    if row.fastProgress.isLost != row.classicProgress.isLost {
      return StyledText("only the \(row.fastProgress.isLost ? "fast" : "classic") lane lost it", .dim)
    }
    if row.fastProgress.isLost { return StyledText("no winner, because it was lost", .dim) }
    if let waitText = row.waitText { return StyledText((row.isInterrupted ? "no winner, because " : "") + waitText, .dim) }
    if row.fast.isAnswered { return StyledText("classic has not answered", .dim) }
    return StyledText(row.classic.isAnswered ? "fast has not answered" : "neither has answered", .dim)
  }
}

extension Race {
  func result(of row: RaceRow, on track: CommitTrack) -> RequestResult? {
    let progress = track == .fast ? row.fastProgress : row.classicProgress
    guard var result = (track == .fast ? fast : classic).result(of: progress.attempt) else { return nil }
    result.place = track == .fast ? "fast" : "classic"
    if progress.isLost { return result }
    result.timeText = row.precision.text(progress.microseconds)
    guard progress.retryCount > 0 || result.outcome == .lost else { return result }
    // This client does not give up on a value that was lost.
    result.isCountable = false
    result.steps.insert(RequestResult.Step(nil, microseconds: 0), at: 0)
    result.outcome = result.committedAfter == nil ? .waiting : .retried
    result.reasons = [progress.retryCount > 0 ? "the client sent it again" : "the client will send it again"]
    return result
  }
}

extension RepeatableRace {
  /// What became of a proposal in the run that the race replays.
  func originalResult(of row: RaceRow) -> RequestResult? {
    originalPosition(of: row).flatMap { finishedOrigin.results($0..<$0 + 1).first }
  }
}

extension RaceReport {
  var banner: Banner {
    switch tone {
    case .neutral: Banner(text: headline, role: .text)
    case .waiting: Banner(text: headline, role: .candidate)
    case .elected: Banner(text: headline, role: .leader)
    case .leads(let mode), .won(let mode): Banner(text: headline, role: mode.role)
    }
  }
}
