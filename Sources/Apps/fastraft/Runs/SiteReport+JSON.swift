import LatencyTables
import Races
import Simulation

extension SiteReport {
  private struct Document: Encodable {
    let bestLeader: String
    let bestLeaderByMode: [String: String]
    let messagesPerWrite: [String: Double]
    let samples: Int
    let sites: [Site]
    let sources: [Source]
  }

  private struct Source: Encodable {
    let line: Int
    let title: String?
    let column: String?
    let unit: String
    let unitAssumed: Bool
    let oneWay: Bool
  }

  private struct Site: Encodable {
    let name: String
    let milliseconds: [String: Double]
    let ratio: [String: Double]
    let roundTrips: [String: Double]
    let waitsAsLeader: [String: [String: Double]]
  }

  func writeJSON() throws {
    let document = Document(
      bestLeader: names[leader], bestLeaderByMode: byMode { names[comparison.bestLeader($0)] },
      messagesPerWrite: byMode { comparison[$0, leader: leader].messagesPerWrite }, samples: reading.sampleCount,
      sites: names.indices.map(site), sources: reading.sources.map(source))
    try ReportFormat.write(json: document)
  }

  private func source(_ source: TableSource) -> Source {
    Source(
      line: source.line, title: source.title, column: source.column, unit: source.unit, unitAssumed: source.isUnitAssumed,
      oneWay: source.isOneWay)
  }

  private func site(_ site: Int) -> Site {
    Site(
      name: names[site], milliseconds: byMode { wait(at: site, $0) / 1000 }, ratio: byMode { ratio(at: site, $0) },
      roundTrips: millisecondsBySite(comparison.network.microseconds[site].map { 2 * $0 }),
      waitsAsLeader: byMode { millisecondsBySite(comparison[$0, leader: site].microseconds) })
  }

  private func byMode<Value>(_ value: (ComparedMode) -> Value) -> [String: Value] {
    Dictionary(uniqueKeysWithValues: SiteComparison.modes.map { ($0.rawValue, value($0)) })
  }

  private func millisecondsBySite(_ microseconds: [UInt64]) -> [String: Double] {
    Dictionary(zip(names, microseconds.map { Double($0) / 1000 })) { first, _ in first }
  }
}
