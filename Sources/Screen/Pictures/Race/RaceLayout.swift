import TerminalUI

/// Divides the height of a race between its pictures. The lanes take all of it, unless the results are wanted.
package struct RaceLayout {
  package private(set) var boards: Rect = .empty
  /// The logs of the two clusters, side by side.
  package private(set) var logs: Rect = .empty
  package private(set) var results: Rect = .empty

  /// A title and one result for each track.
  package static let resultsHeightMin: Int = 3
  /// What the summary of many requests keeps before the lanes are drawn.
  package static let summaryHeight: Int = 11
  /// The logs' title, header and legend.
  private static let logsMargin: Int = 4

  /// - Parameters:
  ///   - prefersLogs: Whether the logs and every request's result take the lanes' place.
  ///   - resultsHeight: The rows that the results keep before the lanes are drawn. Nil if the lanes stand alone.
  package init(in area: Rect, nodeCount: Int, prefersLogs: Bool, resultsHeight: Int?) {
    var free = area
    let lanesHeight = RaceBoards.height(nodeCount: nodeCount)
    if prefersLogs {
      logs = free.takeTop(nodeCount + Self.logsMargin)
    } else if let resultsHeight {
      if area.height - resultsHeight >= lanesHeight { boards = free.takeTop(lanesHeight) }
    } else {
      boards = free.takeTop(free.height)
    }
    results = free
  }
}
