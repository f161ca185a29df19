import Raft
import RaftExplanation
import RaftSession

/// What the pages of a lesson must agree on, so that the nodes keep their places and shapes when a page is turned.
package struct LessonSteadiness: Sendable {
  /// The most readouts on any page.
  package let readoutRows: Int
  /// Whether any page has a picture beside the cluster.
  private let sharesWidth: Bool
  /// Whether some page that shows the logs is about terms.
  package let spellsTerms: Bool
  /// The length of the logs at the end, as far as it is worth keeping room for.
  package let logLength: Int
  private let isAlone: [Bool]

  /// Fewer pages in a row than this are not worth moving the nodes for.
  private static let pagesForFullWidth: Int = 3
  private static let logLengthMax: LogIndex = 6

  package init(_ stops: [LessonStop], in run: Run) {
    var end = run
    end.seek(to: end.eventCount)
    logLength = Int(min(end.indexLast, Self.logLengthMax))
    spellsTerms = stops.contains { $0.details.contains(.terms) && $0.pictures.contains(.logs) }
    readoutRows = stops.map { $0.readouts?.count ?? 0 }.max() ?? 0
    isAlone = stops.map { $0.pictures == [.cluster] }
    sharesWidth = isAlone.contains(false)
  }

  /// Whether a page that shows only the cluster leaves room for the second picture of the pages around it.
  package func keepsSecondPlace(at position: Int) -> Bool {
    let pagesBefore = isAlone[..<position].reversed().prefix { $0 }.count
    let pagesFromHere = isAlone[position...].prefix { $0 }.count
    return sharesWidth && (pagesFromHere == 0 || pagesBefore + pagesFromHere < Self.pagesForFullWidth)
  }
}
