import ClusterView
import Explanations
import Races
import Raft
import Runs
import Simulation
import TextFormats

/// Exports a race between the fast track and classic Raft as a self-contained web page. It shows two latency bars per proposal, and the
/// messages of both clusters on one time axis.
package enum RacePageExport {
  /// Returns the page's HTML. Its time axis starts at the first proposal.
  package static func text(of race: Race, title: String, names: MessageNames = .etcd) -> String {
    RacePageWriter(race, title: title, names: names).finish().text
  }
}

package struct RacePageWriter: StepwiseExport {
  package static let stepsPerPiece: Int = 1
  private static let eventsPerStep: Int = 1000

  package let stepCount: Int
  private let race: Race
  private let rows: [RaceRow]
  private let title: String
  private let names: MessageNames
  private var fastEvents: DiagramEvents
  private var classicEvents: DiagramEvents

  package init(_ race: Race, title: String, names: MessageNames) {
    self.race = race
    self.title = title
    self.names = names
    rows = race.rows
    fastEvents = DiagramEvents(from: rows.first?.fast.proposedByEvent ?? 1)
    classicEvents = DiagramEvents(from: rows.first?.classic.proposedByEvent ?? 1)
    stepCount = max(race.fast.cursor, race.classic.cursor) / Self.eventsPerStep
  }

  package mutating func writeStep() {
    fastEvents.read(race.fast, countMax: Self.eventsPerStep)
    classicEvents.read(race.classic, countMax: Self.eventsPerStep)
  }

  package func finish() -> ExportedText {
    let start: UInt64 = rows.first?.proposedAt ?? 0
    let sources = [DiagramSource(race.fast, continuing: fastEvents), DiagramSource(race.classic, continuing: classicEvents)]
    let axis: TimeAxis = TimeDiagram.axis(for: sources, origin: start)
    let ends: [UInt64] = rows.map { $0.proposedAt + max($0.fastProgress.microseconds, $0.classicProgress.microseconds) }
    let end: UInt64 = max(ends.max() ?? start, axis.points.last?.time ?? start)
    let lanes: String = zip(sources, [race.traffic.fast, race.traffic.classic]).jsonArray { source, traffic in
      JSONText.object([
        ("traffic", traffic.text.json), ("leader", source.view.leader.jsonOrNull { source.view.name(of: $0).json }),
        ("firstEvent", "\(source.firstEvent)"), ("times", source.times.jsonArray { "\($0)" }),
        ("diagram", TimeDiagram(source, axis: axis, names: names).json),
      ])
    }
    let proposals: String = rows.jsonArray(Self.json(of:))
    let data: String = JSONText.object([
      ("start", "\(start)"), ("end", "\(end)"), ("proposals", proposals), ("axis", axis.json), ("lanes", lanes),
      ("precision", "\(RacePrecision(race.fast.settings).rawValue)"), ("sites", race.fast.settings.siteNames.jsonArray { $0.json }),
      ("isDirect", "\(race.fast.settings.options[.direct])"),
    ])
    return ExportedText(WebPage.race.text(title: title, data: data))
  }

  private static func json(of row: RaceRow) -> String {
    let fallBacks: [FallBack] = row.fastProgress.wait == nil ? row.fast.fallBacks : []
    return JSONText.object([
      ("value", row.tag.json), ("node", nodeName(row.request.client).json), ("at", "\(row.proposedAt)"),
      ("fast", json(of: row.fast, row.fastProgress)),
      ("classic", json(of: row.classic, row.classicProgress)), ("verdict", (row.verdict ?? "").json),
      ("reasons", fallBacks.jsonArray { "Fell back to the classic track: \($0.text).".json }),
    ])
  }

  private static func json(of result: ProposalResult, _ progress: RaceProgress) -> String {
    JSONText.object([
      ("time", result.microsecondsAtProposer.jsonOrNull { "\($0)" }), ("delays", progress.answeredAfter.jsonOrNull { "\($0)" }),
      ("leaderTime", result.microseconds.jsonOrNull { "\($0)" }),
    ])
  }
}
