import ClusterView
import Raft
import TerminalUI

// The scenes that count something: votes, and message delays.

extension VotesDrawing {
  /// The first contest: a row of voters for each value or candidate, and the thresholds.
  package var scene: ScenePicture {
    var scene = SceneObject(["kind": "tally"])
    guard let leading = leadingTally else { return ScenePicture(json: scene.json) }
    scene.set("title", "Votes: " + leading.title)
    scene.set("options", contest.flatMap { tally in tally.options.map { object(of: $0, in: tally) } })
    scene.set("thresholds", leading.thresholds.map { object(of: $0, in: leading) })
    scene.set("note", leading.obstacle ?? leading.note ?? "")
    return ScenePicture(json: scene.json)
  }

  private func object(of option: VoteTally.Option, in tally: VoteTally) -> SceneObject {
    let ink = tally.purpose.role(rivalRank: option.rivalRank)
    var object = SceneObject(["text": option.label, "ink": ink.rawValue])
    var voters: [SceneObject] = []
    // The votes that count come first, so that they reach towards the thresholds.
    for mark in [VoteTally.Mark.own, .counted, .holding, .inFlight, .missing, .refused, .unreachable] {
      voters += view.nodes.filter { option.marks[$0.id] == mark }.map { Self.voter($0.name, mark, ink) }
    }
    object.set("cells", voters)
    return object
  }

  private static func voter(_ name: String, _ mark: VoteTally.Mark, _ ink: StyleRole) -> SceneObject {
    var voter = SceneObject(["text": name])
    switch mark {
    case .own, .counted, .holding: voter.paint(.filled, ink)
    case .inFlight:
      voter.paint(.dashed, ink)
      voter.set("meaning", "in flight")
    case .missing: voter.paint(.faint, .dim)
    case .refused, .unreachable:
      voter.paint(.outlined, .linkCut)
      voter.set("mark", mark == .refused ? "no" : "×")
      voter.set("meaning", mark == .refused ? "refused" : "unreachable")
    }
    return voter
  }

  private func object(of threshold: VoteTally.Threshold, in tally: VoteTally) -> SceneObject {
    let text = Self.progress(to: threshold) + (threshold.isReached ? " ✓" : "")
    var object = SceneObject(["text": text, "ink": (threshold.isReached ? StyleRole.reached : .text).rawValue])
    // A line across the row is true only for a threshold that counts exactly what the longest row shows.
    let countsTheRow = threshold.count == tally.options.map { $0.count }.max() && view.outgoingVoters.isEmpty
    if countsTheRow { object.set("position", number: threshold.needed) }
    return object
  }
}

/// A row for each client request, with a bar of its message delays.
package struct ResultsScene {
  private var rows: [SceneObject] = []
  private let title: String
  /// A remark beside the title.
  package var remark: String = ""
  private let isTimeScale: Bool

  private static let labelLength: Int = 12
  /// The longest bar that is drawn whole.
  private static let stepCountMax: Int = 40

  /// - Parameter isTimeScale: Whether a delay is as wide as it was long.
  package init(title: String, isTimeScale: Bool = false) {
    self.title = title
    self.isTimeScale = isTimeScale
  }

  package var picture: ScenePicture {
    var scene = SceneObject(["kind": "results", "title": title, "key": "▲ committed · ✓ answered", "remark": remark])
    scene.set("rows", rows)
    return ScenePicture(json: scene.json)
  }

  package mutating func add(_ results: [RequestResult]) {
    let labels = ValueLabels(results.map { $0.label }, length: Self.labelLength)
    for result in results {
      var row = SceneObject(["label": labels[result.label], "place": result.place, "outcome": result.outcome.rawValue])
      row.set("ink", result.outcome.style.role.rawValue)
      row.set("time", result.timeText)
      row.set("steps", steps(of: result))
      row.set("ending", DelayBar.endingMark(of: result))
      row.set("counts", texts: result.counts)
      row.set("reasons", texts: result.reasons)
      rows.append(row)
    }
  }

  /// Adds a line of text between the rows.
  package mutating func add(note: StyledText) {
    rows.append(SceneObject(["note": note.plain, "ink": (note.spans.last?.style.role ?? .text).rawValue]))
  }

  private func steps(of result: RequestResult) -> [SceneObject] {
    var steps: [SceneObject] = []
    var number = 0
    for step in result.steps {
      var object = SceneObject()
      if let purpose = step.purpose {
        number += 1
        let isAfterCommit = result.committedAfter.map { number > $0 } ?? false
        object.set("text", "\(number)")
        object.paint(.filled, isAfterCommit ? .committedFast : purpose.role(rivalRank: 0))
        object.set("isCommit", number == result.committedAfter)
        if isTimeScale { object.set("length", number: step.microseconds) }
      } else {
        object.set("text", "timer")
        object.paint(.dashed, .dim)
      }
      steps.append(object)
    }
    return steps.suffix(Self.stepCountMax)
  }
}
