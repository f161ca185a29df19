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
  /// How many of the proposals that do not fit are compared with the user's run, in every frame.
  private static let hiddenCountMax: Int = 8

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
    let scope = pairs.count < rows.count ? "Results: the last \(pairs.count) of \(rows.count)" : nil
    if pairs.cutsNotes && rows.last.flatMap(mode.difference) != nil { return (scope ?? "Results") + "; your run differed" }
    guard let scope else { return "Results in message delays" + (mode.unit == .time ? ", to scale in time" : "") }
    let hidesDifference = rows.dropLast(pairs.count).suffix(Self.hiddenCountMax).contains { mode.difference(in: $0) != nil }
    return scope + (hidesDifference ? "; your run differed in an earlier one" : "")
  }

  /// The line under a pair says where it was proposed and who won. Another says if the user's own run turned out differently.
  private func notes(on row: RaceRow) -> [StyledText] {
    let origin = mode.race.fast.settings.siteName(of: row.request.client) ?? nodeName(row.request.client)
    let winner = StyledText("  from \(origin): ", .dim) + verdict(on: row)
    guard let difference = mode.difference(in: row) else { return [winner] }
    return [winner, StyledText("  " + difference, .warning)]
  }

  private func verdict(on row: RaceRow) -> StyledText {
    if let lead = RaceLead(row, unit: mode.unit) {
      return StyledText(lead.text, lead.track.map { Style($0.laneRole, .bold) } ?? Style(.dim))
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

extension CommitTrack {
  var laneRole: StyleRole { self == .fast ? .selfApproved : .leaderApproved }
}

extension RaceReport {
  /// The request that the lanes draw: the latest or, of rivals, the one that waits longest on the fast track.
  var shownRow: RaceRow? {
    let rivals = rows.reversed().prefix { $0.proposedAt == rows.last?.proposedAt }
    return rivals.max { $0.fastProgress.microseconds < $1.fastProgress.microseconds }
  }

  var banner: Banner {
    switch tone {
    case .neutral: Banner(text: headline, role: .text)
    case .waiting: Banner(text: headline, role: .candidate)
    case .elected: Banner(text: headline, role: .leader)
    case .won(let track): Banner(text: headline, role: track.laneRole)
    }
  }
}
