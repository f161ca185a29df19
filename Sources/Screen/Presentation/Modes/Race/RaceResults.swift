import ClusterView
import ClusterViewBuilder
import Pictures
import Races
import Raft
import RaftSession
import RaftSimulation
import TerminalUI

/// What a race's bars and margins measure.
enum RaceUnit: Hashable, Sendable {
  case time, delays
}

/// Formats each proposal of a race as a pair of results, with the winner and the margin.
struct RaceResults {
  /// How many of the proposals that do not fit are compared with the user's run, in every frame.
  private static let hiddenCountMax: Int = 16

  private let mode: RaceMode
  private let glyphs: GlyphSet
  /// The room for the results, without their notes.
  private var room: Size
  /// As many recent proposals as fit. The latest is always included.
  private(set) var pairs: [(results: [RequestResult], notes: [StyledText])] = []
  /// Whether the user's run differed for a proposal that does not fit.
  private(set) var hidesDifference: Bool = false
  /// Whether it differed for the latest one, and the note that says so does not fit.
  private(set) var hidesLatestDifference: Bool = false

  init(mode: RaceMode, rows: [RaceRow], size: Size, glyphs: GlyphSet) {
    self.mode = mode
    self.glyphs = glyphs
    room = size
    let linesPerPair = 2 * size.height / max(ResultsDrawing.capacity(of: size), 1)
    for position in rows.indices.reversed() {
      let results = results(of: rows[position])
      let notes = notes(on: position, of: rows, fast: results.first, width: size.width)
      if !pairs.isEmpty && (pairs.count + 1) * linesPerPair + notes.count > room.height { break }
      pairs.insert((results, notes), at: 0)
      room.height -= notes.count
    }
    if room.height < linesPerPair, let latest = pairs.last {
      hidesLatestDifference = differingOriginal(of: rows.count - 1, in: rows, fast: latest.results.first) != nil
    }
    hidesDifference =
      hidesLatestDifference
      || rows.indices.dropLast(pairs.count).suffix(Self.hiddenCountMax).contains { position in
        differingOriginal(of: position, in: rows, fast: results(of: rows[position]).first) != nil
      }
  }

  var drawing: ResultsDrawing { ResultsDrawing(pairs.flatMap { $0.results }, size: room, isTimeScale: mode.unit == .time, glyphs: glyphs) }

  var lines: [StyledText] {
    var remaining = drawing.rows[...]
    var lines: [StyledText] = []
    for pair in pairs {
      lines += remaining.prefix(pair.results.count).joined() + pair.notes
      remaining = remaining.dropFirst(pair.results.count)
    }
    return lines
  }

  /// - Parameter opening: The lines above the first pair.
  func scene(title: String, opening: [StyledText]) -> ScenePicture {
    var scene = ResultsScene(title: title, isTimeScale: mode.unit == .time)
    scene.remark = "messages: fast \(mode.race.traffic.fast.messageCount), classic \(mode.race.traffic.classic.messageCount)"
    for line in opening { scene.add(note: line) }
    for pair in pairs {
      scene.add(pair.results)
      for note in pair.notes { scene.add(note: note) }
    }
    return scene.picture
  }

  private func results(of row: RaceRow) -> [RequestResult] {
    let lanes = [("fast", mode.race.fast, row.fastProgress), ("classic", mode.race.classic, row.classicProgress)]
    return lanes.compactMap { name, run, progress in
      guard var result = run.result(of: progress.attempt) else { return nil }
      result.place = name
      result.timeText = row.precision.text(progress.microseconds)
      guard progress.retryCount > 0 || result.outcome == .lost else { return result }
      // A race's client does not give up on a value that was lost.
      result.steps.insert(RequestResult.Step(nil, microseconds: 0), at: 0)
      result.outcome = result.committedAfter == nil ? .waiting : .retried
      result.reasons = [progress.retryCount > 0 ? "the client sent it again" : "the client will send it again"]
      return result
    }
  }

  /// The line under a pair says where it was proposed and who won. Another says if the user's own run turned out differently.
  private func notes(on position: Int, of rows: [RaceRow], fast: RequestResult?, width: Int) -> [StyledText] {
    let row = rows[position]
    let origin = mode.race.fast.settings.siteName(of: row.request.client) ?? nodeName(row.request.client)
    var notes = [StyledText("  from \(origin): ", .dim) + verdict(on: row)]
    if let original = differingOriginal(of: position, in: rows, fast: fast) {
      notes.append(StyledText("  Your run differed: \(original.outcome.rawValue), \(original.counts[0]).", .warning))
    }
    return notes.flatMap { glyphs.show($0).wrapped(toColumns: max(width, 1), hangingIndent: 4) }
  }

  private func differingOriginal(of position: Int, in rows: [RaceRow], fast: RequestResult?) -> RequestResult? {
    let row = rows[position]
    let earlierCount = rows[..<position].count { $0.tag == row.tag && $0.request.client == row.request.client }
    let originals = mode.originalResults.filter { $0.tag == row.tag && $0.node == row.request.client }
    guard let original = originals.dropFirst(earlierCount).first?.result, let fast, fast.isAnswered else { return nil }
    return original.differs(from: fast) ? original : nil
  }

  private func verdict(on row: RaceRow) -> StyledText {
    if let lead = RaceLead([row], unit: mode.unit) { return StyledText(lead.text, lead.style) }
    if let waitText = row.waitText { return StyledText("no winner, because " + waitText, .dim) }
    if row.fast.isAnswered { return StyledText("classic pending", .dim) }
    return StyledText(row.classic.isAnswered ? "fast pending" : "both pending", .dim)
  }
}

/// What became of a write in the run that a race replays.
struct OriginalResult: Sendable {
  let tag: String
  let node: NodeID
  let result: RequestResult

  /// The results of a run's writes at the end of its branch.
  static func all(in run: Run) -> [OriginalResult] {
    var end = run
    end.seek(to: end.eventCount)
    return zip(end.cluster.requestHistory.records, end.results(0..<end.requestCount)).compactMap { request, result in
      request.isRead ? nil : OriginalResult(tag: request.value.tag, node: request.node, result: result)
    }
  }
}

extension RequestResult {
  /// Whether this result, as far as it has come, contradicts a finished one.
  fileprivate func differs(from finished: RequestResult) -> Bool {
    if outcome == .waiting { return false }
    if outcome != finished.outcome || committedAfter != finished.committedAfter { return true }
    return isAnswered && answeredAfter != finished.answeredAfter
  }
}
