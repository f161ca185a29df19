import ClusterView
import ClusterViewBuilder
import Explanations
import Pictures
import Races
import Raft
import Runs
import Simulation
import TerminalUI

/// One of the two clusters of a race, as its pictures show it.
struct LanePictures {
  let title: StyledText
  private let run: Run
  /// The event of the latest proposal, or the cursor if there is none.
  private let start: Int
  /// Known only while the race plays.
  private let chain: RaceFinish.Chain?

  /// The events before the proposal that may hold its rivals.
  private static let rivalEventCount: Int = 40
  /// The events after the answer that may complete its waves. Later ones would push the request out of the history.
  private static let sequelEventCount: Int = 100
  private static let eventCountMax: Int = 500
  /// The tallies tell which votes in flight still matter.
  private static let tallyCount: Int = 4

  static func lanes(of mode: RaceMode, latest: RaceRow?) -> [LanePictures] {
    let race = mode.race
    func title(of mode: ComparedMode) -> StyledText { StyledText(mode.name.asSentence, mode.role, .bold) }
    return [
      LanePictures(
        title: title(of: race.fastMode), run: race.fast, start: latest?.fast.proposedByEvent ?? race.fast.cursor,
        chain: mode.finish?.chains[0]),
      LanePictures(
        title: title(of: .classic), run: race.classic,
        start: latest?.classic.proposedByEvent ?? race.classic.cursor, chain: mode.finish?.chains[1]),
    ]
  }

  var board: RaceBoards.Lane {
    let position = requestPosition
    let result = run.results(position..<position + 1).first
    // The client may send a lost value again, and its delays are then those of the last attempt.
    let isSentAgain = position > 0 && run.cluster.requestHistory.records[position].event > start
    let hasCounts = result?.committedAfter != nil && result?.outcome != .lost
    var counts = hasCounts ? result?.counts ?? [] : []
    if isSentAgain { counts = ["sent again"] }
    var view = view(indexes: 1...1)
    view.requestDelays.removeAll { $0.position > position }
    if let chain, let last = view.requestDelays.indices.last, view.requestDelays[last].event == chain.event {
      view.requestDelays[last].foreseenMessages = chain.messages
      view.requestDelays[last].delaysAfterTimer = chain.delaysAfterTimer
    }
    let name = run.requestCount > 1 ? view.requestDelays.last.map { ": " + $0.label } : nil
    return RaceBoards.Lane(title: title + StyledText(name ?? ""), summaries: counts, view: view)
  }

  /// The latest attempt of the latest proposal. An earlier value may have been retried since, in one lane only.
  private var requestPosition: Int {
    let records = run.cluster.requestHistory.records
    guard let first = records.last(where: { $0.event <= start }) else { return run.requestCount - 1 }
    return records.lastIndex { $0.value == first.value } ?? run.requestCount - 1
  }

  func logs(width: Int) -> ClusterView {
    view(indexes: LogsPane().window(width: width, lastIndex: run.indexLast, committed: run.cluster.commits.lastIndex))
  }

  private func view(indexes: ClosedRange<LogIndex>) -> ClusterView {
    let answer = run.requestCount > 0 ? run.cluster.requestHistory.records[requestPosition].answer : nil
    let end = min(run.cursor, (answer?.event ?? run.cursor) + Self.sequelEventCount)
    var history = MessageHistory()
    history.extend(from: max(start - Self.rivalEventCount, end - Self.eventCountMax), through: end, in: run)
    return run.clusterView(indexes: indexes, history: history, tallyCount: Self.tallyCount, pictures: .board)
  }
}
