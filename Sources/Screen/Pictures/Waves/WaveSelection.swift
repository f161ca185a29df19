import ClusterView
import Raft
import TerminalUI

/// Chooses the columns that fit on a board: first what the text speaks of, then what is in flight,
/// then earlier waves, and last the bookkeeping.
struct WaveSelection {
  struct Priorities {
    /// Whether the headline or a lesson refers to a message.
    let isSubject: (MessageView) -> Bool
    var selectedMessage: Int?
    /// Whether a fan in flight will come too late to matter.
    var isMoot: (Fan) -> Bool = { _ in false }
    /// The request that the headline is about.
    var request: RequestDelays?
    var isPlaying: Bool = false
    /// The event after which the last step began.
    var stepStart: Int = .max
    var areHeartbeatsNews: Bool = false
    /// Whether spare room goes to messages in flight that will change nothing. They make a commit look longer than it is.
    var showsBookkeeping: Bool = false
    /// If not, a new request starts at the left, where it has room to finish.
    var keepsEarlierExchanges: Bool = true
  }

  /// From left to right.
  private(set) var columns: [WaveColumn] = []
  /// The first wave of the latest exchange, which nothing to its left has caused.
  private(set) var exchangeStart: Int = 0
  private let style: WaveStyle
  private var freeWidth: Int

  /// No fan is narrower, so there is no need to measure one in less room.
  static let fanWidthMin: Int = 6
  /// How far back to look for the causes of what is in flight.
  private static let causeWaveCount: Int = 4
  /// How far back to look for the commits of the last step.
  private static let recentColumnCount: Int = 6

  init(_ waves: [Wave], _ style: WaveStyle, _ priorities: Priorities) {
    self.style = style
    // The last column needs no gap.
    freeWidth = style.width + 1
    let byWave = waves.enumerated().map { WaveColumn.columns(of: $1, at: $0) }
    var all: [WaveColumn] = []
    all.reserveCapacity(byWave.reduce(0) { $0 + $1.count })
    for wave in byWave { all += wave }
    let lastNews = all.lastIndex { $0.fan?.isBookkeeping != true } ?? -1

    let pending = all.filter { $0.fan?.has(.inFlight) == true || $0.fan?.has(.held) == true }
    if let selected = priorities.selectedMessage { add(all.filter { $0.fan?.contains { $0.number == selected } == true }) }
    add(all.filter { $0.fan?.contains(where: priorities.isSubject) == true })
    let unfinished = pending.filter { $0.fan?.isBookkeeping == false && $0.fan?.has(.inFlight) == true }
    let moving = unfinished.filter { $0.fan?.isOvertaken(in: waves) == false }
    let news = moving.filter { $0.fan?.isCommitIndex == false }
    let justSent = news.filter { $0.fan?.first.sentIn ?? 0 > priorities.stepStart && $0.fan.map(priorities.isMoot) == false }
    // What follows a request's commit says less than the way there.
    add(justSent.filter { $0.fan?.first.content.value != priorities.request?.label }.sorted { $0.isOpening && !$1.isOpening })
    add(moving.filter { $0.fan?.isCommitIndex == true && $0.fan?.first.sentIn == priorities.request?.commitEvent })
    if let request = priorities.request { addDelays(of: request, among: all) }
    add(justSent)
    let commits = all.suffix(Self.recentColumnCount).filter { $0.commits(after: priorities.stepStart) }
    if !priorities.showsBookkeeping { add(commits) }
    add(news)
    if moving.isEmpty { addLostElection(among: all) }
    if priorities.areHeartbeatsNews {
      addIdleHeartbeats(all.dropFirst(lastNews + 1).filter { $0.fan?.isHeartbeat == true }, isPlaying: priorities.isPlaying)
    }
    add(causes(among: byWave.suffix(Self.causeWaveCount).flatMap { $0 }, of: columns.filter { $0.fan?.has(.inFlight) == true }))
    add(moving)
    let firstNeeded = columns.map { $0.wave }.min() ?? .max
    let isWhole = byWave.reversed().allSatisfy { addEarlier($0) }
    pairRivals(among: all, priorities)
    let starts = exchangeStarts(in: waves)
    exchangeStart = starts.last ?? 0
    if !priorities.keepsEarlierExchanges, let start = starts.last(where: { $0 <= firstNeeded }) { dropLeftovers(before: start) }
    if !isWhole, let start = starts.first, start <= firstNeeded { dropLeftovers(before: start) }
    add(unfinished)
    add(pending.filter { priorities.showsBookkeeping || $0.fan?.has(.held) == true })
    columns.sort { ($0.wave, $0.order) < ($1.wave, $1.order) }
    // A pause means nothing without something before it.
    if let first = columns.first, first.fan == nil, first.notes.isEmpty { columns.removeFirst() }
  }

  /// Adds what a request has waited for, from its commit backwards, with the timers that it needed.
  private mutating func addDelays(of request: RequestDelays, among all: [WaveColumn]) {
    let awaited = all.filter { $0.fan.map(request.waited) == true }
    for column in awaited.reversed() where column.fan?.first.sentIn ?? 0 < request.commitEvent ?? .max {
      guard add([column]) else { break }
      add(all.filter { $0.notes.contains { $0.event == column.fan?.first.sentIn } })
      // An earlier attempt says less than the answer.
      if column.fan?.kind == .fastProposal { break }
    }
    add(awaited.filter { $0.fan?.first.sentIn ?? 0 >= request.commitEvent ?? .max })
  }

  /// The request for votes has the reasons for the refusals.
  private mutating func addLostElection(among all: [WaveColumn]) {
    guard let last = all.last(where: { $0.fan?.has(.received) == true }), let replies = last.fan else { return }
    guard replies.kind == .voteResponse, replies.first.content.isRefusal else { return }
    add([last] + causes(among: all, of: [last]))
  }

  /// Alone, a proposal that lost would seem to have led to the leader's append. It gets its rivals, or gives way to the winner.
  private mutating func pairRivals(among all: [WaveColumn], _ priorities: Priorities) {
    let appended = columns.compactMap { $0.fan }.filter { $0.kind == .append }.map { $0.first.content.value }
    for column in columns {
      guard let fan = column.fan, fan.kind == .fastProposal else { continue }
      let rivals = all.filter { $0.wave == column.wave && $0.fan?.competes(with: fan) == true }
      let isNeeded = fan.has(.inFlight) || fan.contains { $0.number == priorities.selectedMessage }
      if add(rivals) || isNeeded { continue }
      guard let winner = rivals.first(where: { appended.contains($0.fan?.first.content.value ?? "") }) else { continue }
      columns.removeAll(where: column.isSame)
      freeWidth += column.width
      add([winner])
    }
  }

  /// The shown waves whose news all come from clients and timers, in order.
  private func exchangeStarts(in waves: [Wave]) -> [Int] {
    Set(columns.map { $0.wave }).sorted().filter { position in
      let news = waves[position].fans.filter { !$0.isBookkeeping && !$0.isCommitIndex }
      return !news.isEmpty && news.allSatisfy { $0.first.delay == 1 && !$0.isLate && !$0.isReply }
    }
  }

  /// The last messages of an exchange that went well say nothing without its start.
  private mutating func dropLeftovers(before start: Int) {
    let leftovers = columns.filter { $0.wave < start }
    let wentWell = leftovers.allSatisfy { $0.fan?.hasArrived ?? $0.notes.allSatisfy { $0.kind == .timeout } }
    let hasEnded = leftovers.contains { column in column.fan?.notes.contains { $0.kind == .commit || $0.kind == .answer } == true }
    let isOnlyReplication = leftovers.allSatisfy { $0.fan?.first.content.purpose == .replication }
    guard wentWell && (hasEnded || isOnlyReplication) else { return }
    columns.removeAll { $0.wave < start }
    freeWidth += leftovers.reduce(0) { $0 + $1.width }
  }

  /// Heartbeats are all that an idle cluster does.
  private mutating func addIdleHeartbeats(_ heartbeats: [WaveColumn], isPlaying: Bool) {
    let start = heartbeats.last { $0.fan?.isReply == false }?.wave ?? 0
    let round = heartbeats.filter { $0.wave >= start }
    let isOver = round.allSatisfy { $0.fan?.has(.inFlight) == false }
    guard isPlaying || !isOver else { return }
    add(round)
    // Keep the replies' room, or the earlier waves would move with every round.
    if isPlaying && round.count == 1 { freeWidth -= round[0].measured(style).width }
  }

  /// Adds a wave's news, beginning with the causes of what is shown. Returns whether all of it fits.
  private mutating func addEarlier(_ wave: [WaveColumn]) -> Bool {
    let fans = wave.filter { $0.fan?.isBookkeeping == false }
    let hasAllFans = add(causes(among: wave, of: columns) + fans.reversed(), skipsRetries: wave.allSatisfy { $0.notes.isEmpty })
    // A timeout or a pause would seem to lead to whatever is drawn next.
    let hasAnyFan = columns.contains { $0.wave == wave.first?.wave }
    guard hasAllFans || hasAnyFan else { return false }
    return add(wave.filter { $0.fan == nil }.reversed()) && hasAllFans
  }

  private func causes(among candidates: [WaveColumn], of effects: [WaveColumn]) -> [WaveColumn] {
    var found: [WaveColumn] = []
    for effect in effects {
      guard let fan = effect.fan else { continue }
      for position in candidates.indices where candidates[position].wave < effect.wave {
        if candidates[position].fan?.causes(fan) == true { found.append(candidates[position]) }
      }
      for position in candidates.indices where !candidates[position].notes.isEmpty {
        if candidates[position].notes.contains(where: { $0.event == fan.first.sentIn }) { found.append(candidates[position]) }
      }
    }
    return found
  }

  /// Returns whether all the candidates fit.
  @discardableResult
  private mutating func add(_ candidates: [WaveColumn], skipsRetries: Bool = false) -> Bool {
    var isComplete = true
    for candidate in candidates where !columns.contains(where: candidate.isSame) {
      // A node that keeps trying a dead link would fill the board.
      let mayBeRetry = skipsRetries && candidate.fan?.first.status.isStopped == true
      if mayBeRetry && columns.contains(where: { candidate.fan?.failsLike($0.fan) == true }) { continue }
      let mayFit = candidate.fan == nil || freeWidth >= Self.fanWidthMin
      guard mayFit, case let column = candidate.measured(style), column.width <= freeWidth else {
        isComplete = false
        continue
      }
      columns.append(column)
      freeWidth -= column.width
    }
    return isComplete
  }
}

extension Fan {
  /// Whether the fan has reached some nodes, and their replies have arrived without waiting for the others.
  func isOvertaken(in waves: [Wave]) -> Bool {
    has(.received) && waves.contains { wave in wave.fans.contains { $0.has(.received) && causes($0) } }
  }

  /// Whether the fan's votes can no longer decide their index.
  func isMoot(in view: ClusterView) -> Bool {
    let content = first.content
    guard kind == .fastVote, has(.inFlight), !content.isCopy, view.isComplete else { return false }
    // A refusal without an index asks for the value.
    if content.isRefusal { return !content.detail.isEmpty }
    guard let index = content.index else { return false }
    let votes = view.tallies.first { $0.purpose == .fastTrack && $0.indexes == index...index }
    return votes.map { $0.outcome != .open || $0.isSpent || $0.options.contains { $0.hasLost } } ?? false
  }

  fileprivate var hasArrived: Bool { wires.allSatisfy { $0.message.status == .received } }

  fileprivate func competes(with other: Fan) -> Bool {
    kind == other.kind && first.from != other.first.from && first.content.detail == other.first.content.detail
  }

  fileprivate func failsLike(_ other: Fan?) -> Bool {
    guard wires.allSatisfy({ $0.message.status.isStopped }), let other else { return false }
    return wires.elementsEqual(other.wires) { own, others in
      own.message.link == others.message.link && own.message.status == others.message.status
        && own.message.content == others.message.content
    }
  }

  fileprivate var isCommitIndex: Bool { first.content.kind == .append && !first.content.hasEntries }
}

extension WaveColumn {
  fileprivate func commits(after event: Int) -> Bool { fan?.notes.contains { $0.kind == .commit && $0.event > event } == true }

  /// Whether the fan brings a value or asks for votes, rather than replies.
  fileprivate var isOpening: Bool { fan?.isReply == false }
}
