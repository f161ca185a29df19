import Pictures
import TerminalUI

extension ScreenLayout {
  /// What the results of free play show.
  enum PlayResults {
    case rows, summary, race

    fileprivate func rowCount(isNarrow: Bool) -> Int {
      switch self {
      case .rows: isNarrow ? 5 : 4
      case .summary: 6
      case .race: isNarrow ? 7 : 6
      }
    }
  }

  private static let playStageSizeMin = Size(width: 40, height: 10)
  private static let widePlayStageMin: Int = 60
  /// The results take at most this share of the height.
  private static let playResultShare: Int = 3

  /// Whether the stage is that of an upright phone.
  var isNarrowPlayStage: Bool { notice.width < Self.widePlayStageMin }

  /// The cluster, the logs and the tally share a place, which the painter divides. The last row is for prompts.
  init?(playStageOfSize size: Size, results: PlayResults) {
    guard size.holds(Self.playStageSizeMin) else { return nil }
    self.init()
    kind = .stage
    var free = Rect(size)
    notice = free.takeBottom(1)
    self[.results] = free.takeBottom(min(results.rowCount(isNarrow: isNarrowPlayStage), free.height / Self.playResultShare))
    self[.cluster] = free
    self[.logs] = free
    if !isNarrowPlayStage { self[.votes] = free }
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
