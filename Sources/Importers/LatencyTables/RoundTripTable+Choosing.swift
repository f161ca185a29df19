import Simulation
import Tables
import TextFormats

/// Finds the sites that the user names.
extension RoundTripTable {
  private struct Choice {
    let site: SiteName
    /// The part of the site's name by which the user chose it.
    let label: String
  }

  private static let listedSiteCountMax: Int = 15
  private static let labelLengthMax: Int = 200

  /// Splits a list such as `Paris, "Washington, DC", Tokyo`.
  package static func names(inList list: String) -> [String] {
    let separator = UInt8(ascii: list.contains(text: ",") ? "," : ";")
    return CSV.rows(of: [list], separator: separator).flatMap { $0.cells }.filter { !$0.isEmpty }
  }

  /// Returns the network between the named sites, or between all sites if `names` is nil.
  package func network(of names: [String]?) throws(Problem) -> TableReading {
    let chosen = try choices(names ?? siteNames)
    var links: [LinkReading] = []
    var latencies = [[UInt64]](repeating: chosen.map { _ in 0 }, count: chosen.count)
    for from in chosen.indices {
      for to in from + 1..<chosen.count {
        let link = try link(between: chosen[from].site, and: chosen[to].site)
        links.append(link)
        latencies[from][to] = UInt64((link.microseconds / 2).rounded())
        latencies[to][from] = latencies[from][to]
      }
    }
    let labels = chosen.map { String($0.label.unicodeScalars.prefix(Self.labelLengthMax)) }
    return try TableReading(network: SiteNetwork(names: labels, microseconds: latencies), links: links)
  }

  private func choices(_ names: [String]) throws(Problem) -> [Choice] {
    guard SiteNetwork.siteCounts.contains(names.count) else {
      let remedy = names.count > SiteNetwork.siteCounts.upperBound ? "choose 3 to 9 with --sites" : "expected at least 3"
      throw Problem("found \(counted(names.count, "site")) (\(Self.list(names))); \(remedy)")
    }
    var chosen: [Choice] = []
    for name in names {
      let choice = try choice(SiteName(name))
      if chosen.contains(where: { $0.site == choice.site }) {
        throw Problem("the site \(choice.site.quoted) is chosen twice; expected each site once")
      }
      chosen.append(choice)
    }
    return chosen
  }

  private func choice(_ name: SiteName) throws(Problem) -> Choice {
    if let site = sites.first(where: { $0 == name }) { return Choice(site: site, label: site.text) }
    let key = name.looseKey
    let matches = sites.compactMap { site in
      ([site] + site.parts).first { $0.looseKey == key }.map { Choice(site: site, label: $0.text) }
    }
    if matches.count == 1 { return matches[0] }
    if matches.count > 1 { throw Problem("\(name.quoted) fits several sites: \(Self.list(matches.map { $0.site.text }))") }
    let spellings = siteNames + sites.flatMap { $0.parts }.map { $0.text }
    let hint = Keyword.hint(for: name.text, in: spellings, otherwise: "the table has \(Self.list(siteNames))")
    throw Problem("unknown site \(name.quoted); \(hint)")
  }

  static func list(_ names: [String]) -> String {
    let shown = names.prefix(listedSiteCountMax).map(SourceText.excerpt).joined(separator: ", ")
    return names.count > listedSiteCountMax ? "\(shown) and \(names.count - listedSiteCountMax) more" : shown
  }
}
