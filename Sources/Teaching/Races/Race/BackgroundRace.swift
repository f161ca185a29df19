import Raft
import Runs
import Simulation

/// The race of a run's many requests, for the summary of its results. It is run between frames, and repeats only what is new.
package struct BackgroundRace: Sendable {
  /// This many events of the lanes, with those of the other modes, take about ten milliseconds.
  private static let eventsPerSlice: Int = 250
  /// The race of up to this many requests is over too soon to show its progress.
  private static let instantRequestCountMax: Int = 100

  package private(set) var isComplete: Bool = true
  /// Changes whenever the summary must be drawn again.
  package private(set) var version: Int = 0
  private var branch: Branch.ID = 0
  /// The events that have been searched for actions, and those whose actions have been queued.
  private var seenEventCount: Int = 0
  private var queuedEventCount: Int = 0
  private var queue: ArraySlice<RaceInput> = []
  /// The race just after the last action that it has repeated.
  @Boxed private var race: Race?
  /// A copy that runs on until both clusters are idle.
  @Boxed private var ending: Race?
  private var rows: [RaceRow] = []
  /// How many of the first rows no later action can change.
  private var finalRowCount: Int = 0
  /// Comparing thousands of rows takes too long for every frame.
  private var lastComparison: (rowCount: Int, text: Comparison?)?

  package typealias Comparison = (sentence: String, table: [[String]])

  package init() {}

  /// Notices new actions, without repeating them yet.
  package mutating func follow(_ run: Run) {
    if branch != run.branch || run.eventCount < seenEventCount { self = BackgroundRace() }
    branch = run.branch
    guard seenEventCount < run.eventCount, run.hasManyRequests(), run.settings.fastPath, !run.settings.isRecorded else { return }
    let hasNewAction = (seenEventCount + 1...run.eventCount).contains { run.input(of: $0)?.isAutomatic == false }
    seenEventCount = run.eventCount
    guard hasNewAction else { return }
    isComplete = false
    version += 1
  }

  /// Goes on, briefly enough for a caller to show progress and read keys.
  package mutating func work(on run: Run) {
    follow(run)
    guard !isComplete else { return }
    version += 1
    queueActions(of: run)
    if queue.isEmpty { runToEnd() } else { repeatActions() }
  }

  package mutating func finish(_ run: Run) {
    repeat { work(on: run) } while !isComplete
  }

  package mutating func finishIfShort(_ run: Run) {
    // The count up to the cursor is at hand, and usually settles it.
    if isComplete || run.cluster.requests.count > Self.instantRequestCountMax { return }
    var requestCount: Int = 0
    for milestone in run.milestoneSlices(in: 0...run.eventCount) where milestone.kind == .request {
      requestCount += 1
      if requestCount > Self.instantRequestCountMax { return }
    }
    finish(run)
  }

  private mutating func queueActions(of run: Run) {
    guard queuedEventCount < seenEventCount else { return }
    var end = run
    end.seek(to: end.eventCount)
    let actions = RaceInput.all(in: end, after: queuedEventCount, through: seenEventCount).filter { !$0.isOmitted }
    queuedEventCount = seenEventCount
    queue += actions
    if !actions.isEmpty { ending = nil }
    guard race == nil else { return }
    queue = queue.drop { !$0.isProposal }
    race = queue.first.map { Race(replaying: run, eventCount: $0.event - 1) }
    race?.hurry()
  }

  private mutating func repeatActions() {
    guard var current = race.take() else { return }
    let lastPlayCount = current.playCount + Self.eventsPerSlice
    while current.playCount < lastPlayCount, let action = queue.first {
      // A long pause must not make a long slice.
      let horizon = current.time + current.fast.settings.electionTimeoutMicroseconds
      if horizon < action.time {
        current.play(until: horizon)
      } else {
        current.transfer(queue.removeFirst(), at: action.time)
      }
    }
    race = current
  }

  private mutating func runToEnd() {
    guard var current = ending.take() ?? race else {
      isComplete = true
      return
    }
    let lastPlayCount = current.playCount + Self.eventsPerSlice
    while current.playCount < lastPlayCount && !current.isOver { current.playForward() }
    isComplete = current.isOver
    guard isComplete else {
      ending = current
      return
    }
    current.settleHiddenLanes()
    updateRows(from: current)
  }

  private mutating func updateRows(from ending: Race) {
    rows.removeLast(rows.count - finalRowCount)
    let answered = race?.rows(afterOriginalEvent: rows.last?.originalEvent ?? 0).prefix { $0.isAnsweredInEveryMode }
    rows += answered ?? []
    finalRowCount = rows.count
    rows += ending.rows(afterOriginalEvent: rows.last?.originalEvent ?? 0)
    lastComparison = nil
  }
}

// MARK: At the run's cursor

extension BackgroundRace {
  /// The comparison of the requests up to the cursor, or the progress toward it.
  package func comparison(for run: Run) -> Comparison? {
    guard isComplete else {
      let madeCount = race?.proposalCount ?? 0
      let writeCount = max(madeCount + queue.count { $0.isProposal }, run.cluster.requests.count)
      return (WaitComparison.progress(madeCount, of: writeCount) + ".", [])
    }
    let rowCount = rowCount(upTo: run.cursor)
    if let lastComparison, lastComparison.rowCount == rowCount { return lastComparison.text }
    return WaitComparison(Array(rows.prefix(rowCount))).map { ($0.summary, $0.table) }
  }

  /// Keeps the comparison at the cursor for the frames that follow.
  package mutating func keepComparison(for run: Run) {
    if isComplete { lastComparison = (rowCount(upTo: run.cursor), comparison(for: run)) }
  }

  private func rowCount(upTo event: Int) -> Int { rows.lastIndex { $0.originalEvent ?? 0 <= event }.map { $0 + 1 } ?? 0 }
}
