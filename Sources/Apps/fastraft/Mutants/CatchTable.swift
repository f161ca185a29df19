import Simulation

/// One row of the results table: what each check found for one mutant.
struct CatchRow {
  let mutant: Mutant
  /// For each check, a short description of the failure that it found, or nil if the mutant survived it.
  let seen: [String?]

  var isCaught: Bool { seen.contains { $0 != nil } }
}

/// The table that shows which checks caught which mutants.
struct CatchTable {
  let rows: [CatchRow]
  let instruments: [MutantCheck]

  private var columns: [String] { ["mutant", "rule", "expected"] + instruments.map(\.rawValue) }

  private func cells(_ row: CatchRow) -> [String] {
    let mutant = row.mutant
    let name = mutant.number.map { "\($0) \(mutant.fault)" } ?? mutant.fault
    return [name, mutant.rule, mutant.verdict.words] + row.seen.map { $0 ?? "–" }
  }

  var text: [String] {
    let all = [columns] + rows.map(cells)
    let widths = columns.indices.map { column in all.map { $0[column].count }.max() ?? 0 }
    return all.map { cells in
      let padded = zip(cells, widths).map { $0 + String(repeating: " ", count: $1 - $0.count) }
      return String(padded.joined(separator: "  ").reversed().drop { $0 == " " }.reversed())
    }
  }

  var markdown: [String] {
    ([columns, columns.map { _ in "---" }] + rows.map(cells)).map { "| " + $0.joined(separator: " | ") + " |" }
  }

  /// One line per mutant category (unsafe, harmless and so on), showing how many mutants in that category each check caught.
  var summary: [String] {
    Mutant.Verdict.allCases.compactMap { verdict in
      let kind = rows.filter { $0.mutant.verdict == verdict }
      if kind.isEmpty { return nil }
      let each = instruments.indices.map { position in "\(kind.count { $0.seen[position] != nil }) by \(instruments[position].rawValue)" }
      let unnoticed = kind.filter { !$0.isCaught }.map(\.mutant.name)
      let rest = unnoticed.isEmpty ? "" : "; not caught: \(unnoticed.joined(separator: " "))"
      return "\(verdict.words): \(kind.count { $0.isCaught }) of \(kind.count) caught, \(each.joined(separator: ", "))\(rest)"
    }
  }
}

extension Mutant.Verdict {
  var words: String {
    switch self {
    case .unsafe: "unsafe"
    case .safeWhereSearched: "harmless"
    case .livenessOnly: "delays only"
    case .robustnessOnly: "faulty peers, memory"
    }
  }
}
