import Explanations
import Raft
import Runs
import Simulation
import TextFormats

extension WhyExport {
  /// Returns a forecast as one JSON object on one line. Documentation/Reference/JSON.md lists its fields.
  package static func json(of forecast: ElectionForecast) -> String {
    let untried = forecast.untried.map { JSONText.object(fields(of: $0.ballot) + [("reason", JSONText.string($0.reason))]) }
    return JSONText.object([
      ("crashed", numbers(forecast.crashed)), ("winners", numbers(forecast.winners)), ("cannotWin", numbers(forecast.losers)),
      ("indexes", JSONText.array(forecast.indexes.map { json(of: $0) })), ("omittedIndexes", "\(forecast.omittedIndexCount)"),
      ("elections", JSONText.array(forecast.rows.map { json(of: $0, in: forecast) })), ("untried", JSONText.array(untried)),
      ("dependsOn", JSONText.array(forecast.otherTables(at: nil).map { json(ofTable: $0, in: forecast) })),
    ]) + "\n"
  }

  private static func json(ofTable number: Int, in whole: ElectionForecast) -> String {
    var forecast = whole
    forecast.shown = number
    let contingency = forecast.tables[number].contingency
    return JSONText.object([
      ("text", JSONText.string(contingency.phrase)), ("messages", JSONText.array(contingency.arrivals.map { "\($0.number)" })),
      ("restarts", numbers((contingency.lostWrites + contingency.forgotten).map { $0.node })),
      ("resends", numbers(contingency.resends.map { $0.node })),
      ("winners", numbers(forecast.winners)), ("indexes", JSONText.array(forecast.indexes.map { json(of: $0) })),
      ("elections", JSONText.array(forecast.rows.map { json(of: $0, in: forecast) })),
    ])
  }

  private static func fields(of ballot: Ballot) -> [(String, String)] {
    [("candidate", "\(ballot.candidate)"), ("voters", numbers(ballot.voters))]
  }

  private static func json(of open: OpenIndex) -> String {
    let values = open.values.map {
      JSONText.object([("value", JSONText.string($0.label)), ("holders", numbers($0.holders)), ("isCommitted", "\($0.isCommitted)")])
    }
    return JSONText.object([("index", "\(open.index)"), ("values", JSONText.array(values))])
  }

  private static func json(of row: ElectionForecast.Row, in forecast: ElectionForecast) -> String {
    let choices = zip(forecast.indexes, row.outcome.choices).map { json(of: $1, at: $0, voters: row.outcome.voters) }
    return JSONText.object(
      fields(of: row.ballot) + [
        ("needsRepair", "\(row.needsRepair)"), ("commands", strings(forecast.commands(for: row.ballot))),
        ("choices", JSONText.array(choices)), ("text", JSONText.string(row.outcome.summary(forecast.indexes, isPast: false))),
      ])
  }

  private static func json(of choice: ElectionOutcome.Choice, at open: OpenIndex, voters: [NodeID]) -> String {
    func name(_ value: Int?) -> String { value.map { JSONText.string(open.values[$0].label) } ?? "null" }
    let reports = (choice.usesReports ? voters : []).map { JSONText.object([("voter", "\($0)"), ("value", name(choice.reports[$0]))]) }
    return JSONText.object([
      ("index", "\(open.index)"), ("reports", JSONText.array(reports)), ("keeps", name(choice.kept)), ("must", "\(choice.isForced)"),
      ("reason", JSONText.string(choice.reason.rawValue)),
      ("leaves", JSONText.array(open.values(leftBy: choice).map { name($0) })), ("isUndecided", "\(choice.isUndecided)"),
    ])
  }
}
