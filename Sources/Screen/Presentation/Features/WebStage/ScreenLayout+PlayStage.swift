import Pictures
import TerminalUI

extension ScreenLayout {
  /// What the results of free play show.
  enum PlayResults {
    case rows, summary, race
    /// A slide has only the latest results, and on a phone the tally instead.
    case latest

    fileprivate func rowCount(isNarrow: Bool) -> Int {
      switch self {
      case .rows: isNarrow ? 5 : 4
      case .latest: isNarrow ? 0 : 3
      case .summary: isNarrow ? 10 : 7
      case .race: isNarrow ? 7 : 6
      }
    }
  }

  private static let playStageSizeMin = Size(width: 40, height: 10)
  private static let widePlayStageMin: Int = 60
  /// The results take at most this share of the height.
  private static let playResultShare: Int = 3
  private static let playSummaryShare: Int = 2

  /// Whether the stage is that of an upright phone.
  var isNarrowPlayStage: Bool { notice.width < Self.widePlayStageMin }

  /// The cluster, the logs and the tally share a place, which the painter divides. The last row is for prompts.
  init?(playStageOfSize size: Size, results: PlayResults) {
    guard size.holds(Self.playStageSizeMin) else { return nil }
    self.init()
    kind = .stage
    var free = Rect(size)
    notice = free.takeBottom(1)
    let isSummary = results == .summary
    let share = isSummary ? Self.playSummaryShare : Self.playResultShare
    self[.results] = free.takeBottom(min(results.rowCount(isNarrow: isNarrowPlayStage), free.height / share))
    self[.cluster] = free
    if isSummary && isNarrowPlayStage { return }
    self[.logs] = free
    let hasTally = isNarrowPlayStage ? results == .latest : !isSummary
    if hasTally { self[.votes] = free }
  }
}

extension StageLook {
  /// Timers matter only while there is no leader.
  static func playing(hasLeader: Bool) -> StageLook {
    var look = StageLook.presenting
    look.showsTimers = !hasLeader
    look.spellsTerms = false
    return look
  }
}
