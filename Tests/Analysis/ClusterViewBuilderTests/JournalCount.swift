import Raft
import RaftSimulation

/// Counts a request's message delays by reading the journal backwards. It shares no code with the simulator's own count.
struct JournalCount {
  struct Moment {
    let event: Int
    let node: NodeID
  }

  struct Fate {
    let request: Moment
    var write: RequestID?
    var read: Int?
    var index: LogIndex?
    var commit: Moment?
    var answer: Moment?
    var isDirect = false
    var hasLostAnIndex = false
  }

  private(set) var fates: [Fate] = []
  private var records: [EventRecord] = []
  private var contents: [ContentID: Int] = [:]
  /// For each completed write, the event that queued it.
  private var queuedIn: [Int: Int] = [:]
  private var queues: [NodeID: [Int]] = [:]
  private var lastCommitted: LogIndex = 0

  mutating func add(_ record: EventRecord, after cluster: Cluster) {
    records.append(record)
    for fact in record.facts { note(fact, event: record.number) }
    while let commit = cluster.commits[lastCommitted + 1] {
      lastCommitted += 1
      let request = ApplicationCommand(decoding: commit.entry.data)?.request
      guard request != nil, let position = fates.firstIndex(where: { $0.write == request && $0.commit == nil }) else { continue }
      fates[position].commit = Moment(event: record.number, node: commit.committedBy)
      fates[position].index = commit.index
    }
    for position in fates.indices where fates[position].answer == nil {
      let node = fates[position].request.node
      guard let index = fates[position].index, let log = cluster.running(node)?.replica.log, log.knownCommit >= index else { continue }
      fates[position].answer = Moment(event: record.number, node: node)
      for case .direct(node, let fact) in record.facts where fact.step.commit?.indexes.contains(index) == true {
        fates[position].isDirect = true
      }
    }
  }

  private mutating func note(_ fact: Fact, event: Int) {
    switch fact {
    case .requested(let id, _): fates.append(Fate(request: Moment(event: event, node: id.client), write: id))
    case .readAsked(let read): fates.append(Fate(request: Moment(event: event, node: read.node), read: read.number))
    case .readAnswered(let answer):
      for position in fates.indices where fates[position].read == answer.request.number {
        fates[position].answer = Moment(event: event, node: answer.request.node)
      }
    case .decision(_, .fastProposed(_, let content, 1)) where fates.last?.request.event == event: contents[content] = fates.count - 1
    case .decision(_, .proposalSettled(.reproposed(let content, _, _))): noteLostIndex(content)
    case .handedOver(_, let handover): noteLostIndex(handover.content)
    case .writeWaits(let node, _, _): queues[node, default: []].append(event)
    case .persisted(let node, _, let waiting):
      if queues[node, default: []].count > waiting { queuedIn[event] = queues[node]?.removeFirst() }
    case .crashed(let node, _): queues[node] = []
    default: break
    }
  }

  private mutating func noteLostIndex(_ content: ContentID) {
    if let position = contents[content], fates[position].commit == nil { fates[position].hasLostAnIndex = true }
  }

  /// The number of messages that followed one another after event `start` and led to a moment, and whether a timer was among the causes.
  /// `sinceNewStart` counts those from the first such timer or election on.
  func count(to moment: Moment, since start: Int) -> (delays: Int, hasTimer: Bool, sinceNewStart: Int?) {
    var here = moment
    var delays = 0
    var hasTimer = false
    var sinceNewStart: Int?
    while here.event > start {
      let record = records[here.event - 1]
      if case .delivered(let item)? = record.facts.first, item.message.to == here.node {
        delays += 1
        if [.vote, .preVote].contains(item.message.kind) { sinceNewStart = delays }
        here = Moment(event: item.sentByEvent, node: item.sender)
      } else if case .persist = record.input {
        here = Moment(event: queuedIn[here.event] ?? 0, node: here.node)
      } else {
        if case .tick = record.input {
          hasTimer = true
          sinceNewStart = delays
        }
        here = Moment(event: lastChange(at: here.node, before: here.event), node: here.node)
      }
    }
    return (delays, hasTimer, sinceNewStart)
  }

  private func lastChange(at node: NodeID, before event: Int) -> Int {
    let found = records[..<(event - 1)].last { record in
      guard case .delivered(let item)? = record.facts.first else { return false }
      return item.message.to == node && record.changesState
    }
    return found?.number ?? 0
  }

  /// Both counts, as the manual defines them.
  func counts(of fate: Fate) -> (committed: Int?, answered: Int?) {
    let committed = fate.commit.map { count(to: $0, since: fate.request.event).delays }
    guard let answer = fate.answer else { return (committed, nil) }
    let answered = count(to: answer, since: fate.request.event).delays
    guard let committed, let commit = fate.commit else { return (committed, answered) }
    if fate.isDirect && answered < committed { return (answered, answered) }
    // The client waits for the commit, even if the chain that tells its node bypasses the commit.
    let later = count(to: answer, since: commit.event)
    if let rest = later.sinceNewStart { return (committed, max(answered, committed + rest)) }
    return (committed, answered < committed ? committed + later.delays : answered)
  }
}
