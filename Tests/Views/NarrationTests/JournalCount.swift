import Raft
import Simulation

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
      for case .decision(node, let decision) in record.facts where decision.directCommit?.indexes.contains(index) == true {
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

  /// Whether the client's node heard of the commit from a leader's message.
  func isToldOfCommit(_ fate: Fate) -> Bool {
    guard let commit = fate.commit, let answer = fate.answer, !fate.isDirect else { return false }
    let event = queuedIn[answer.event] ?? answer.event
    guard event > commit.event, case .delivered(let item)? = records[event - 1].facts.first else { return false }
    return item.message.to == answer.node && [.append, .heartbeat].contains(item.message.kind)
  }

  /// The chain of messages that led to a moment, back to event `start` or to a later timer or action.
  func chain(to moment: Moment, since start: Int) -> (delays: Int, hasTimer: Bool, isWhole: Bool) {
    var here = moment
    var delays = 0
    while here.event > start {
      let record = records[here.event - 1]
      if case .delivered(let item)? = record.facts.first, item.message.to == here.node {
        delays += 1
        here = Moment(event: item.sentByEvent, node: item.sender)
      } else if case .persist = record.input {
        here = Moment(event: queuedIn[here.event] ?? 0, node: here.node)
      } else if case .tick = record.input {
        return (delays, true, false)
      } else {
        return (delays, false, false)
      }
    }
    return (delays, false, true)
  }

  /// The counts that the manual allows at a commit or an answer. An unbroken chain allows only one.
  ///
  /// - Parameter shown: The count that the row had before.
  func counts(at moment: Moment, of fate: Fate, shown: Int) -> ClosedRange<Int> {
    let chain = chain(to: moment, since: fate.request.event)
    let least = max(chain.delays, shown)
    return least...(chain.isWhole ? least : shown + chain.delays)
  }
}
