import ClusterView
import Raft
import TerminalUI

// The scenes that count something: votes, and message delays.

extension VotesDrawing {
  /// The first contest: a row of voters for each value or candidate, and the thresholds.
  package var scene: ScenePicture {
    guard let leading = leadingTally else { return .tally(TallyPicture()) }
    var picture = TallyPicture(title: title(of: leading))
    picture.options = contest.flatMap { tally in tally.options.map { row(of: $0, in: tally) } }
    picture.thresholds = leading.thresholds.map { line(of: $0, in: leading) }
    picture.note = [leading.reasons.first, leading.obstacle ?? leading.note].compactMap { $0 }.joined(separator: "; ")
    return .tally(picture)
  }

  /// The board's sentence, such as `Index 2: S1 has 2 votes, needs 4 to commit fast`.
  private func title(of tally: VoteTally) -> String {
    guard tally.counter != nil else { return "Votes: \(tally.title)" }
    let rows = TallyRow.rows(of: tally, in: view) { $0 }
    let chosen = tally.options.first { $0.isChosen }?.label
    let leading = rows.first { $0.supports[0].label == chosen } ?? rows.max { $0.supports[0].counted.count < $1.supports[0].counted.count }
    guard let row = leading else { return "Votes: \(tally.title)" }
    let sentence = row.sentences.first { $0.columns <= Self.sentenceLengthMax } ?? row.sentences[0]
    let value = rows.count > 1 ? ", " + row.supports[0].label : ""
    return row.title.prefix(1).uppercased() + row.title.dropFirst() + "\(value): \(sentence)"
  }

  private static let sentenceLengthMax: Int = 42

  private func row(of option: VoteTally.Option, in tally: VoteTally) -> TallyPicture.Option {
    let ink = tally.purpose.role(colourNumber: option.colourNumber)
    var voters: [SceneCell] = []
    // The votes that count come first, so that they reach towards the thresholds.
    for mark in [VoteTally.Mark.own, .counted, .holding, .inFlight, .late, .missing, .refused, .unreachable] {
      voters += view.nodes.filter { option.marks[$0.id] == mark }.map { Self.voter($0.name, mark, ink) }
    }
    let hasWon = option.isChosen && tally.options.count > 1
    return TallyPicture.Option(label: SceneText(text: option.label + (hasWon ? " chosen" : ""), ink: ink), voters: voters)
  }

  private static func voter(_ name: String, _ mark: VoteTally.Mark, _ ink: StyleRole) -> SceneCell {
    switch mark {
    case .own, .counted: SceneCell(text: name, look: SceneLook(.filled, ink))
    case .holding: SceneCell(text: name, look: SceneLook(.outlined, ink), meaning: "has it")
    case .inFlight: SceneCell(text: name, look: SceneLook(.dashed, ink), meaning: "in flight")
    case .late: SceneCell(text: name, look: SceneLook(.outlined, .dim), detail: "late", meaning: "late")
    case .missing: SceneCell(text: name, look: SceneLook(.faint, .dim))
    case .refused: SceneCell(text: name, look: SceneLook(.outlined, .linkCut), mark: mark.symbol, meaning: "refused")
    case .unreachable: SceneCell(text: name, look: SceneLook(.outlined, .linkCut), mark: mark.symbol, meaning: "blocked")
    }
  }

  private func line(of threshold: VoteTally.Threshold, in tally: VoteTally) -> TallyPicture.Threshold {
    // On the fast track, one threshold counts all votes, and the other only equal ones.
    let namesUnits = tally.purpose == .fastTrack && threshold.needed > 1
    let text = namesUnits ? "\(threshold.needed) \(threshold.units) to \(threshold.effect)" : threshold.label
    let label = SceneText(text: text + (threshold.isReached ? " ✓" : ""), ink: threshold.isReached ? .reached : .text)
    // A line across the row is true only for a threshold that counts exactly what the longest row shows.
    let countsTheRow = threshold.count == tally.options.map { $0.count }.max() && view.outgoingVoters.isEmpty
    return TallyPicture.Threshold(label: label, position: countsTheRow ? threshold.needed : nil)
  }
}

/// A row for each client request, with a bar of its message delays.
package struct ResultsScene {
  private var rows: [ResultsPicture.Row] = []
  private let title: String
  /// A remark beside the title.
  package var remark: String = ""
  /// What the marks in the bars mean.
  package var key: String = "▲ committed · ✓ answered"
  private let isTimeScale: Bool

  private static let labelLength: Int = 12
  /// The longest bar that is drawn whole.
  private static let stepCountMax: Int = 40

  /// - Parameter isTimeScale: Whether a delay is as wide as it was long.
  package init(title: String, isTimeScale: Bool = false) {
    self.title = title
    self.isTimeScale = isTimeScale
  }

  package var picture: ScenePicture { .results(ResultsPicture(title: title, remark: remark, key: key, rows: rows)) }

  package mutating func add(_ results: [RequestResult]) {
    let labels = ValueLabels(results.map { $0.label }, length: Self.labelLength)
    for result in results {
      let outcome = SceneText(text: result.word, ink: result.outcome.style.role)
      let request = ResultsPicture.Request(
        label: labels[result.label], place: result.place, outcome: outcome, time: result.timeText, steps: steps(of: result),
        ending: DelayBar.endingMark(of: result), counts: result.counts, reasons: result.reasons)
      rows.append(.request(request))
    }
  }

  /// Adds a row with a single bar, for a mean of many requests.
  package mutating func add(mean microseconds: UInt64, label: String, track: String, role: StyleRole, time: String, note: StyledText) {
    let bar = ResultsPicture.Step(text: "", look: SceneLook(.filled, role), length: microseconds)
    let outcome = SceneText(text: note.plain, ink: note.spans.last?.style.role ?? .text)
    let row = ResultsPicture.Request(
      label: label, place: track, outcome: outcome, time: time, steps: [bar], ending: "", counts: [], reasons: [])
    rows.append(.request(row))
  }

  /// Adds a line of text between the rows.
  package mutating func add(note: StyledText) { rows.append(.note(SceneText(text: note.plain, ink: note.spans.last?.style.role ?? .text))) }

  private func steps(of result: RequestResult) -> [ResultsPicture.Step] {
    var steps: [ResultsPicture.Step] = []
    var number = 0
    for step in result.steps {
      guard let purpose = step.purpose else {
        steps.append(ResultsPicture.Step(text: "timer", look: SceneLook(.dashed, .dim)))
        continue
      }
      number += 1
      let isAfterCommit = result.committedAfter.map { number > $0 } ?? false
      var delay = ResultsPicture.Step(
        text: "\(number)", look: SceneLook(.filled, isAfterCommit ? .committedFast : purpose.role(colourNumber: 0)))
      delay.isCommit = number == result.committedAfter
      if isTimeScale { delay.length = step.microseconds }
      steps.append(delay)
    }
    return steps.suffix(Self.stepCountMax)
  }
}

extension ResultSummaryDrawing {
  /// The same for the web page's painter.
  package func scene(rowCountMax: Int) -> ScenePicture {
    let axis = summary.medianWait.flatMap { WaitAxis(median: $0, width: WaitAxis.sceneWidth) }
    let classes = comparisonSentences.count < rowCountMax / 2 ? comparisonSentences : []
    let notes = (summary.verdict.map { [$0] + classes } ?? []).map { ResultsPicture.Row.note(SceneText(text: $0, ink: .text)) }
    let remark = notes.isEmpty ? sentence ?? "" : ""
    let outcomes = rows(countMax: rowCountMax - notes.count).map { row -> ResultsPicture.Row in
      let mean = row.waits.isEmpty ? "" : ", mean \(row.meanText)"
      let text = SceneText(text: "\(row.name): \(row.count) (\(summary.shareText(row.count)))\(mean)", ink: row.style.role)
      return .outcome(text, counts: axis?.counts(of: row.waits) ?? [])
    }
    return .results(ResultsPicture(title: title, remark: remark, key: axis?.sceneKey ?? "", rows: outcomes + notes))
  }
}
