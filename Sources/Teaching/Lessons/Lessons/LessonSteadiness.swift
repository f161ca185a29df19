import Explanations
import Raft
import Runs
import Simulation

/// What the pages of a lesson must agree on, so that the nodes keep their places and shapes when a page is turned.
package struct LessonSteadiness: Sendable {
  /// The most readouts on any page.
  package let readoutRows: Int
  /// Whether any page has a picture beside the cluster.
  package let sharesWidth: Bool
  /// Whether some page that shows the logs is about terms.
  package let spellsTerms: Bool
  /// The length of the logs at the end, as far as it is worth keeping room for.
  package let logLength: Int
  /// The length of the longest value that is proposed.
  package private(set) var valueLength: Int = 0
  /// Whether the lesson is about the terms of long classic logs, as Figure 8 is.
  package let coloursByTerm: Bool
  /// Whether any page shows the nodes' terms, as every exercise does.
  package let showsTerms: Bool
  /// The most indexes that a page needs in view at once.
  package let namedIndexCount: Int
  private let isAlone: [Bool]

  /// The length of the widest usual entry with its term.
  package static let lengthWithTerm: Int = "no-op t1".count

  /// Fewer pages in a row than this are not worth moving the nodes for.
  private static let pagesForFullWidth: Int = 3
  private static let logLengthMax: LogIndex = 6

  package init(_ stops: [LessonStop], in run: Run) {
    var end = run
    end.seek(to: end.eventCount)
    logLength = Int(min(end.indexLast, Self.logLengthMax))
    spellsTerms = stops.contains { $0.details.contains(.terms) && $0.pictures.contains(.logs) }
    namedIndexCount = stops.filter { $0.exhibit == nil }.map { $0.namedIndexes?.count ?? 0 }.max() ?? 0
    readoutRows = stops.map { $0.readouts?.count ?? 0 }.max() ?? 0
    isAlone = stops.map { $0.pictures == [.cluster] }
    sharesWidth = isAlone.contains(false)
    showsTerms = stops.contains { $0.details.contains(.terms) || $0.exercise != nil }
    coloursByTerm = !run.settings.fastPath && stops.contains { $0.details.isSuperset(of: [.wide, .terms]) }
    for case .proposed(_, let values) in end.milestones.map({ $0.development }) {
      valueLength = values.reduce(valueLength) { max($0, $1.displayText.unicodeScalars.count) }
    }
    for index in stride(from: 1, through: end.cluster.commits.lastIndex, by: 1) {
      guard let entry = end.cluster.commits[index]?.entry, entry.kind.isConfChange else { continue }
      valueLength = max(valueLength, entry.displayValue.unicodeScalars.count)
    }
    if coloursByTerm { valueLength = max(valueLength, Self.lengthWithTerm) }
  }

  /// Whether a page that shows only the cluster leaves room for the second picture of the pages around it.
  package func keepsSecondPlace(at position: Int) -> Bool {
    let pagesBefore = isAlone[..<position].reversed().prefix { $0 }.count
    let pagesFromHere = isAlone[position...].prefix { $0 }.count
    return sharesWidth && (pagesFromHere == 0 || pagesBefore + pagesFromHere < Self.pagesForFullWidth)
  }
}
