import TextFormats

/// The two columns of a table of pairs that name the sites.
struct SiteColumns {
  /// The search takes quadratic time.
  private static let candidateCountMax: Int = 24

  let source: Int
  let destination: Int

  /// Looks for headings such as "from" and "to", and for columns that have names in common.
  ///
  /// - Parameter wanted: The loose keys of the sites that the user chose, which decide between a region's column and a host's.
  init?(headings: [String], rows: [TableRow], wanted: Set<String>) {
    let width = rows.map { $0.cells.count }.max() ?? 0
    let names = (0..<width).map { column in Set(rows.compactMap { $0[column].name }) }
    let candidates = names.indices.filter { !names[$0].isEmpty }.prefix(Self.candidateCountMax)
    let endpoints = names.indices.map { headings.indices.contains($0) ? Endpoint(heading: headings[$0]) : nil }
    var best: (columns: [Int], rank: [Int]) = ([], [])
    for first in candidates {
      for second in candidates where first < second {
        let shared = names[first].intersection(names[second])
        let isHeaded = Set([endpoints[first], endpoints[second]]) == [.source, .destination]
        let differs = rows.contains { $0[first].name != nil && $0[second].name != nil && $0[first].name != $0[second].name }
        guard differs, isHeaded || !shared.isEmpty else { continue }
        let tests = [shared.contains { wanted.contains($0.looseKey) }, !shared.isEmpty, isHeaded, !shared.contains { $0.isAddress }]
        // Cities have more names than their countries.
        let rank = tests.map { $0 ? 1 : 0 } + [shared.count, names[first].union(names[second]).count]
        if best.rank.lexicographicallyPrecedes(rank) { best = ([first, second], rank) }
      }
    }
    if best.columns.isEmpty { return nil }
    if endpoints[best.columns[0]] == .destination { best.columns.reverse() }
    source = best.columns[0]
    destination = best.columns[1]
  }
}
