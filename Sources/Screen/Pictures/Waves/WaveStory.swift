import ClusterView
import Raft

/// Chooses what a board says about messages: the chain of causes behind its subject, and what is in flight.
struct WaveStory {
  /// Oldest first.
  private(set) var past: [WaveColumn] = []
  /// What is in flight or has been stopped, most important first.
  private(set) var present: [WaveColumn] = []
  /// The request whose delays the columns are. Nil if the subject is something else.
  private(set) var request: RequestDelays?
  let traffic: Traffic

  let view: ClusterView
  let look: ClusterLook
  private let subject: NewsItem?
  /// The positions of the fans that have a column.
  private var used: Set<Int> = []

  /// More fans in flight than any board has room for.
  private static let presentCountMax: Int = 16
  private static let noteColumnCountMax: Int = 2

  /// - Parameter subject: The news that the headline tells.
  init(_ view: ClusterView, _ look: ClusterLook, among nodes: [NodeID], about subject: NewsItem?) {
    self.view = view
    self.look = look
    self.subject = subject
    traffic = Traffic(look.waves(of: view, among: nodes))
    let anchors = anchors
    request = request(around: anchors)
    if let request {
      addDelays(of: request)
      addEarlyVotes(of: request)
      addTold()
    } else {
      addCauses(of: anchors)
    }
    addNotes()
    addPresent()
    guard look.putsLiveMessagesFirst else { return }
    addRestOfLiveMessages()
    // A message can be selected only if it has a wire of its own.
    if look.selectedMessage == nil { present = WaveColumn.countingRepeats(present) }
  }

  /// The delays of one request and nothing else, for a lane of a race.
  init(_ view: ClusterView, among nodes: [NodeID], of request: RequestDelays) {
    self.view = view
    self.request = request
    look = ClusterLook(selectedNode: nil)
    subject = nil
    traffic = Traffic(look.waves(of: view, among: nodes))
    if request.foreseenMessages.isEmpty { addDelays(of: request) } else { addForeseenDelays(of: request) }
  }

  /// Whether the chain's first column says more than its middle. On a page, it may belong to an earlier one.
  var keepsBeginning: Bool { !look.hasText || past.first?.start ?? 0 > look.stepStart }

  /// What is left for a board that cannot hold everything in flight.
  var withoutHistory: WaveStory {
    var story = self
    story.past.removeAll { !$0.isLive }
    story.present.removeAll { !$0.isLive && $0.rank != .selected }
    return story
  }

  // MARK: The subject

  /// Whether the headline tells what has come of an action.
  var tellsOutcome: Bool { subject.map { $0.kind.isMoment && !$0.kind.isAction } ?? false }

  /// Whether the headline tells of the fan's arrival or loss.
  private func isTold(_ fan: Fan) -> Bool {
    guard let subject else { return false }
    if subject.kind == .quiet && (fan.isBookkeeping || !look.traits.showsAsides) { return false }
    return fan.contains { message in
      // A tick also drops the messages that were blocked, which is no news.
      let isDroppedQuietly = message.status == .lost && (message.isRoutine || subject.tone != .fault)
      return message.endedIn == subject.event && !isDroppedQuietly
    }
  }

  private func isMarked(_ fan: Fan) -> Bool { fan.contains { $0.number == look.selectedMessage || look.pointsAt($0) } }

  private func isNews(_ fan: Fan) -> Bool { !fan.isBookkeeping && !fan.isCopy }

  private func isUnderWay(_ fan: Fan) -> Bool {
    isNews(fan) && fan.has(.inFlight) && !fan.isMoot(in: view) && !fan.isOvertaken(among: traffic.fans)
  }

  /// The fans that the headline is about or, failing that, the latest that matter.
  private var anchors: [Int] {
    let told = traffic.positions(where: isTold)
    if !told.isEmpty { return told }
    let moving = traffic.fans.indices.suffix(Self.presentCountMax).filter { isUnderWay(traffic.fans[$0]) }
    if !moving.isEmpty { return moving }
    let arrived = traffic.fans.lastIndex { fan in isNews(fan) || fan.notes.contains { $0.kind == .answer } }
    return arrived.map { [$0] } ?? []
  }

  private func request(around anchors: [Int]) -> RequestDelays? {
    let requests = view.requestDelays.filter { request in
      request.arrivals.contains { traffic.position(endedIn: $0) != nil } || awaited(by: request) != nil
    }
    if look.hasText { return requestOfPage(among: requests) }
    let isElection = subject?.tone == .election
    if !isElection, let told = requests.last(where: { subject?.requests.contains($0.position) == true }) { return told }
    let fans = anchors.map { traffic.fans[$0] }
    if isElection || fans.contains(where: { $0.isElection }) { return nil }
    let served = requests.filter { request in
      let isAtIndex = request.isWaiting && subject?.indexes.contains(request.index) == true
      return isAtIndex || fans.contains { request.waited(for: $0) || request.awaits($0) || follows($0, request) }
    }
    let chosen = view.tallies.flatMap { $0.options }.filter { $0.isChosen }.map { $0.label }
    let waiting = served.filter { $0.isWaiting }
    return waiting.first { chosen.contains($0.label) } ?? waiting.first ?? served.last
  }

  /// Whether the fan is bookkeeping or a copy that the request's commit or answer has made unnecessary.
  private func follows(_ fan: Fan, _ request: RequestDelays) -> Bool {
    guard request.position == view.requestCount - 1, let end = request.answerEvent else { return false }
    return fan.first.sentIn >= request.event && fan.first.sentIn <= end
  }

  /// A page on the fast track that commits a value counts its delays. Any other page shows what happens on it.
  private func requestOfPage(among requests: [RequestDelays]) -> RequestDelays? {
    let own = traffic.fans.filter { $0.continues(after: look.stepStart) }
    guard view.fastTrack != .unsupported, !own.contains(where: { $0.isElection || isMarked($0) }) else { return nil }
    return requests.last { request in
      [request.commitEvent, request.answerEvent].contains { $0 ?? 0 > look.stepStart }
    }
  }

  // MARK: The past

  private mutating func take(_ positions: [Int]) -> [Fan] {
    used.formUnion(positions)
    return positions.map { traffic.fans[$0] }
  }

  private mutating func addDelays(of request: RequestDelays) {
    for (count, arrival) in request.arrivals.enumerated() {
      guard var position = traffic.position(endedIn: arrival) else { continue }
      if arrival == request.arrivals.last, let next = awaited(by: request) { position = traffic.cause(of: next, like: position) }
      var column = delayColumn(count + 1, of: request, around: position)
      // Replies go on counting until the receiver acts on them.
      let isOver = count + 1 < request.arrivals.count || !request.isWaiting || request.commitEvent == arrival
      if isOver { column.fans = column.fans.map { $0.withoutReplies(after: arrival) } }
      past.append(column)
    }
    guard let position = awaited(by: request), !used.contains(position) else { return }
    var column = delayColumn(request.arrivals.count + 1, of: request, around: position)
    column.rank = .essential
    // Above the next delay, the headline's count would look wrong.
    let tellsCommit = request.commitEvent == request.arrivals.last && subject?.kind == .commit
    // With slow disks, a proposer's own vote can still be on its first delay when the others are on their second.
    let isAheadOfCount = column.fans.contains { fan in fan.contains { $0.shownDelay ?? 0 > request.arrivals.count + 1 } }
    if tellsCommit || isAheadOfCount { column.delay = nil }
    if !(tellsCommit && look.restsOnSubject) { present.append(column) }
  }

  /// Which messages a request waits for can change until it is answered. With hindsight, no column has to be replaced.
  private mutating func addForeseenDelays(of request: RequestDelays) {
    for (count, number) in request.foreseenMessages.enumerated() {
      guard let position = traffic.fans.lastIndex(where: { fan in fan.contains { $0.number == number } }) else { continue }
      var column = delayColumn(count + 1, of: request, around: position)
      if let arrival = traffic.fans[position].messages.first(where: { $0.number == number })?.endedIn {
        column.fans = column.fans.map { $0.withoutReplies(after: arrival) }
      }
      past.append(column)
    }
  }

  /// Adds the messages that the headline tells of, if the request did not wait for them.
  private mutating func addTold() {
    guard let position = traffic.positions(where: isTold).last, !used.contains(position), !look.hasText else { return }
    let column = WaveColumn(fans: take([position]), rank: .essential)
    past.insert(column, at: past.firstIndex { $0.start >= column.end } ?? past.count)
  }

  /// If the leader's append let a proposer commit, the votes that came with it take that delay's column.
  private mutating func addEarlyVotes(of request: RequestDelays) {
    guard let answer = request.answerEvent, past.last?.fans[0].kind == .append, !look.restsOnSubject else { return }
    guard view.tallies.contains(where: { $0.proposer != nil && $0.decidedIn == answer && $0.purpose == .fastTrack }) else { return }
    let votes = traffic.positions { $0.isCopy && $0.kind == .fastVote && $0.has(.received) && $0.first.content.index == request.index }
    guard let position = votes.last(where: { !traffic.fans[$0].isAboutOtherValues(than: request.label) }) else { return }
    let append = past.removeLast()
    let counted = takeReplies(position, sentAfter: request.event).withoutReplies(after: answer)
    past.append(WaveColumn(fans: [counted], rank: append.rank, delay: append.delay))
    past.append(append.withoutNumber)
  }

  private mutating func takeReplies(_ position: Int, sentAfter start: Int) -> Fan {
    let fellows = traffic.withFellowReplies(position, sentAfter: start, haveOneFate: request?.foreseenMessages.isEmpty != false)
    let positions = fellows.filter { $0 == position || !used.contains($0) }
    used.formUnion(positions)
    return traffic.joining(positions)
  }

  private mutating func delayColumn(_ delay: Int, of request: RequestDelays, around position: Int) -> WaveColumn {
    let isProposal = traffic.fans[position].kind == .fastProposal
    let fans = isProposal ? take(traffic.withRivals(position)) : [takeReplies(position, sentAfter: request.event)]
    let rank: WaveColumn.Rank = fans.contains(where: isTold) ? .essential : .news
    return WaveColumn(fans: fans, rank: rank, delay: delay, isAfterTimer: request.delaysAfterTimer.contains(delay))
  }

  /// Of the fans that may end the request's next delay, the one that would answer its client first.
  private func awaited(by request: RequestDelays) -> Int? {
    guard request.isWaiting else { return nil }
    let candidates = traffic.positions { fan in
      request.awaits(fan) && !fan.isBookkeeping && !fan.isAboutOtherValues(than: request.label) && !fan.isMoot(in: view)
    }
    func order(_ fan: Fan) -> Int {
      switch fan.kind {
      case .fastProposal: 0
      case .fastVote: fan.isCopy ? 1 : 2
      case .appendResponse: fan.isCopy ? 4 : 5
      default: 3
      }
    }
    func key(_ position: Int) -> (Int, LogIndex) { (order(traffic.fans[position]), traffic.fans[position].first.content.index ?? 0) }
    return candidates.min { key($0) < key($1) }
  }

  private mutating func addCauses(of anchors: [Int]) {
    var ends = anchors.flatMap(traffic.withRivals) + traffic.positions(where: isMarked)
    // A page tells all that happens on it, and a trace has no record of what caused a message.
    let showsAll = look.hasText || !view.isComplete
    if showsAll { ends += traffic.positions(where: isNews).suffix(Self.presentCountMax) }
    let topics = look.topics(among: traffic.fans)
    ends += traffic.positions { fan in fan.contains { topics.contains($0.number) } }
    for position in traffic.chain(endingWith: ends) {
      let fan = traffic.fans[position]
      guard fan.has(.received) || fan.isStopped || fan.has(.unknown) else { continue }
      used.insert(position)
      let isTopic = fan.contains { topics.contains($0.number) }
      let isRepeat = past.last?.fans[0].isSame(as: fan) == true && fan.notes.isEmpty && !isMarked(fan)
      if isRepeat || past.contains(where: { $0.fans[0].failsLike(fan) }) { continue }
      let rank: WaveColumn.Rank = isMarked(fan) || isTold(fan) || isTopic ? .essential : .news
      past.add(WaveColumn(fans: [showsAll ? fan : traffic.counted(position)], rank: rank))
    }
  }

  /// Adds what the nodes did in this step without any message, such as a leader's stepping down.
  private mutating func addNotes() {
    let isLone = view.nodes.count == 1
    let start = isLone && !look.hasText ? 0 : look.stepStart
    let notes = traffic.notes.filter { note in
      let isShownAsState = [.crash, .cut, .heal].contains(note.kind) || (note.kind == .restart && !look.hasText)
      // A node that sends its proposal again also offers it to itself.
      guard note.kind != .earlierRival, !traffic.isOfResend(note) else { return false }
      return note.event > start && !isShownAsState && !traffic.fans.contains { $0.isCaused(by: note) }
    }
    let columns = WaveColumn.packing(notes)
    for column in isLone ? columns : columns.suffix(Self.noteColumnCountMax) {
      let place = past.firstIndex { $0.fans.isEmpty ? $0.start > column.start : $0.start >= column.start }
      past.insert(column, at: place ?? past.count)
    }
  }

  // MARK: The present

  private mutating func addPresent() {
    let tallies = view.currentTallies(since: look.stepStart, withSecondCounts: true)
    var columns: [WaveColumn] = []
    for (position, fan) in traffic.fans.enumerated() where !used.contains(position) {
      guard columns.count < Self.presentCountMax || isMarked(fan), let rank = rank(ofPresent: fan, tallies) else { continue }
      if columns.contains(where: { $0.fans[0].failsLike(fan) }) && !isMarked(fan) { continue }
      let mayRepeat = rank == .selected || (look.traits.showsAsides && !look.hasText)
      if !mayRepeat && columns.contains(where: { $0.fans[0].isSame(as: fan) }) { continue }
      used.insert(position)
      let isCountedCopy = fan.isCopy && fan.has(.inFlight) && rank == .news
      columns.add(WaveColumn(fans: [isCountedCopy ? takeReplies(position, sentAfter: 0) : fan], rank: rank))
    }
    // A fan that brings a value or asks for votes says more than a reply.
    present += columns.filter { !$0.fans[0].isReply } + columns.filter { $0.fans[0].isReply }
    present.sort { $0.rank < $1.rank }
  }

  /// Adds the messages in flight that the story has passed over, such as the replies that a finished count did not wait for.
  private mutating func addRestOfLiveMessages() {
    let told = Set((past + present).flatMap { $0.fans }.flatMap { $0.messages }.map { $0.number })
    for var fan in traffic.fans where present.count < Self.presentCountMax {
      let links = fan.messages.filter { $0.isLive && !told.contains($0.number) }.map { $0.link }
      fan.wires.removeAll { !links.contains($0.message.link) || told.contains($0.message.number) }
      fan.riders.removeAll { !links.contains($0.link) }
      if !fan.wires.isEmpty { present.append(WaveColumn(fans: [fan], rank: .aside)) }
    }
  }

  /// Nil for a fan that is only counted, or that is not in the present.
  private func rank(ofPresent fan: Fan, _ tallies: [VoteTally]) -> WaveColumn.Rank? {
    if fan.contains(where: { $0.number == look.selectedMessage }) { return .selected }
    if isMarked(fan) || fan.has(.held) { return .essential }
    if fan.isStopped { return isDeadEnd(fan) ? .news : nil }
    guard fan.has(.inFlight) else { return nil }
    let isAfterSubject = look.restsOnSubject && request.map { $0.commitEvent ?? 0 > look.stepStart } == true
    if isAfterSubject { return nil }
    if look.traits.showsAsides && fan.isAwaited(by: tallies) { return .news }
    let isCommitNotice = fan.isCommitNotice && request?.isWaiting == false
    if isUnderWay(fan) { return isOtherWay(fan) || isCommitNotice ? asideRank : .news }
    guard fan.isBookkeeping else { return asideRank }
    if look.traits.showsBookkeeping || look.selectedMessage != nil || !view.isComplete { return .aside }
    guard fan.isHeartbeat else { return asideRank }
    // Until the first value, heartbeats are all that there is to see.
    let isIdle = subject?.kind == .quiet && look.showsIdleHeartbeats
    if isIdle && !look.isPlaying { return .essential }
    return isIdle || view.lastIndex <= 1 ? .aside : asideRank
  }

  /// A paused picture has all that is in flight, if there is room. A film or a text would be disturbed by it.
  private var asideRank: WaveColumn.Rank? {
    let isOwnPause = !look.isPlaying && !look.hasText && !look.restsOnSubject
    return isOwnPause || look.selectedMessage != nil ? .aside : nil
  }

  /// Whether the fan serves the same request as the column that is under way.
  private func isOtherWay(_ fan: Fan) -> Bool {
    guard let request, let awaited = present.first?.fans.first else { return false }
    if fan.kind == awaited.kind { return awaited.isCopy }
    return request.awaits(fan) && !fan.isAboutOtherValues(than: request.label)
  }

  /// Whether the fan would have carried on a waiting request, or was stopped in this step, and the story has not moved on since.
  private func isDeadEnd(_ fan: Fan) -> Bool {
    guard isNews(fan), !past.contains(where: { $0.start > fan.first.sentIn }) else { return false }
    // What still goes to the old leader is no part of an election.
    let tellsElection = subject?.tone == .election || (view.leader == nil && past.contains { $0.fans.first?.isElection == true })
    if tellsElection && !fan.isElection { return false }
    if fan.continues(after: look.stepStart) { return true }
    guard let request, request.isWaiting, let last = past.last(where: { !$0.fans.isEmpty }) else { return false }
    return last.fans.contains { $0.causes(fan) }
  }
}
