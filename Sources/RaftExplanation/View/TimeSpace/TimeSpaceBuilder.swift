import Raft
import RaftSession
import RaftSimulation

/// Puts a time-space view together from the records of its events.
struct TimeSpaceBuilder {
  /// The first event of the stretch.
  let first: Int
  private let run: Run
  private var moments: [TimeSpaceView.Moment] = []
  private var messages: [TimedMessage] = []
  private var marks: [LaneMark] = []
  private var changes: [LaneStretch] = []

  init(run: Run, first: Int) {
    self.run = run
    self.first = first
  }

  /// Everything that was taken in, with what is on its way.
  var view: TimeSpaceView {
    TimeSpaceView(
      moments: moments, messages: (messages + messagesOnTheirWay).sorted { $0.number < $1.number }, marks: marks + commits, lanes: lanes)
  }

  /// Takes in the next event.
  mutating func add(_ record: EventRecord) {
    moments.append(TimeSpaceView.Moment(event: record.number, time: record.time, isQuiet: Self.isQuiet(record)))
    for fact in record.facts {
      noteMessage(fact, record)
      if let change = Self.change(fact, record.number) { changes.append(change) }
      marks += Self.marks(fact).map { LaneMark(node: $0.node, event: record.number, kind: $0.kind) }
    }
  }

  /// Whether nothing happened but clocks ticking and heartbeats travelling.
  private static func isQuiet(_ record: EventRecord) -> Bool {
    guard record.milestones.isEmpty, record.violations.isEmpty else { return false }
    return record.facts.allSatisfy { fact in
      switch fact {
      case .ticked, .applied, .decision(_, .frontiersLearned): true
      case .recorded(_, let said): said.isRoutine
      case .delivered(let item), .lost(let item, _): item.isHeartbeat
      default: false
      }
    }
  }
}

extension TimeSpaceBuilder {
  private mutating func noteMessage(_ fact: Fact, _ record: EventRecord) {
    switch fact {
    case .delivered(let item): add(item, .arrived(event: record.number, time: record.time))
    case .dropped(let item): add(item, .lost(event: record.number, time: record.time, .inFlight))
    case .lost(let item, let status): add(item, .lost(event: record.number, time: record.time, status))
    default: break
    }
  }

  private mutating func add(_ item: InFlightMessage, _ fate: TimedMessage.Fate) {
    if !item.isHeartbeat { messages.append(TimedMessage(item: item, fate: fate)) }
  }

  private var messagesOnTheirWay: [TimedMessage] {
    var place = 0
    let network = run.cluster.network
    return network.messages.filter { !$0.isHeartbeat }.map { item in
      let status = network.status(of: item)
      guard status == .inFlight else { return TimedMessage(item: item, fate: .onItsWay(place: nil, status)) }
      place += 1
      return TimedMessage(item: item, fate: .onItsWay(place: place - 1, status))
    }
  }
}

extension TimeSpaceBuilder {
  private static func marks(_ fact: Fact) -> [(node: NodeID, kind: LaneMark.Kind)] {
    switch fact {
    case .requested(let request, let value): [(request.client, .proposes(value.tag))]
    case .readAsked(let request): [(request.node, .reads)]
    case .crashed(let node, _): [(node, .crashes)]
    case .restarted(let node, _), .joined(let node): [(node, .starts)]
    case .linksCut(let links): ends(of: links).map { ($0, .cut) }
    case .linksMended(let links): ends(of: links).map { ($0, .mended) }
    case .snapshotTaken(let node, let index, _): [(node, .snapshot(index))]
    case .decision(let node, let decision): mark(decision).map { [(node, $0)] } ?? []
    default: []
    }
  }

  private static func mark(_ decision: Decision) -> LaneMark.Kind? {
    switch decision {
    case .campaignStarted(let term, preVote: false, _): .campaigns(term)
    case .roleChanged(.leader, let term, _): .elected(term)
    case .decided(let index, _, _, _, _, _, _): .decides(index)
    case .recovered(let index, _, _, _, _): .recovers(index)
    case .snapshotRestored(let position, _): .snapshot(position.index)
    case .halted: .halts
    default: nil
    }
  }

  /// The nodes of links; the one alone that they all lead to or from, if there is one.
  private static func ends(of links: [Link]) -> [NodeID] {
    let all = Set(links.flatMap { [$0.from, $0.to] }).sorted()
    let common = all.filter { node in links.allSatisfy { $0.from == node || $0.to == node } }
    return common.isEmpty ? all : common
  }

  /// What was committed first in the stretch, by the history of commits: a node may commit what another one had committed before.
  private var commits: [LaneMark] {
    var marks: [LaneMark] = []
    var index = run.cluster.commits.lastIndex
    while let record = run.cluster.commits[index], record.event >= first {
      if let last = marks.last, last.node == record.committedBy, last.event == record.event,
        case .commits(let range, record.track) = last.kind
      {
        marks[marks.count - 1].kind = .commits(index...range.upperBound, record.track)
      } else {
        marks.append(LaneMark(node: record.committedBy, event: record.event, kind: .commits(index...index, record.track)))
      }
      index -= 1
    }
    return marks.reversed()
  }
}

extension TimeSpaceBuilder {
  private static func change(_ fact: Fact, _ event: Int) -> LaneStretch? {
    switch fact {
    case .crashed(let node, _): LaneStretch(node: node, event: event, state: .down)
    case .restarted(let node, _), .joined(let node): LaneStretch(node: node, event: event, state: .follower)
    case .decision(let node, .roleChanged(let role, _, _)): LaneStretch(node: node, event: event, state: state(of: role))
    default: nil
    }
  }

  private static func state(of role: Role) -> LaneStretch.State {
    switch role {
    case .leader: .leader
    case .candidate, .preCandidate: .candidate
    case .follower: .follower
    }
  }

  /// Each node's stretches, the first from the beginning of the view on.
  private var lanes: [LaneStretch] {
    run.cluster.nodes.flatMap { node in
      let own = changes.filter { $0.node == node.id }
      var stretches = [LaneStretch(node: node.id, event: first - 1, state: state(of: node, before: own.first))]
      for change in own where change.state != stretches.last?.state { stretches.append(change) }
      return stretches
    }
  }

  /// What a node was when the stretch began: without a change in it, what it still is.
  private func state(of node: SimulatedNode, before change: LaneStretch?) -> LaneStretch.State {
    guard let change else { return node.isAlive ? Self.state(of: node.raft?.replica.role ?? .follower) : .down }
    if change.state == .leader { return .candidate }
    let starts = marks.first { $0.node == node.id && ($0.kind == .starts || $0.kind == .crashes) }
    if starts?.kind == .starts, starts?.event == change.event {
      return run.record(of: change.event)?.facts.contains { if case .joined(node.id) = $0 { true } else { false } } == true
        ? .absent : .down
    }
    return led(node.id) ? .leader : .follower
  }

  /// Whether a node that was up led when the stretch began: it had won an election, and nothing had changed since.
  private func led(_ node: NodeID) -> Bool {
    let wins = run.cluster.elections.elections.compactMap { election -> Int? in
      guard election.candidate == node, case .won(let event) = election.outcome, event < first else { return nil }
      return event
    }
    guard let win = wins.last else { return false }
    let since = max(win + 1, first - Self.eventsSearchedMax)
    guard since < first else { return true }
    return !run.records(since...first - 1).contains { record in
      record.facts.contains { Self.change($0, record.number)?.node == node }
    }
  }

  /// Who has not changed for so long has led all the while.
  private static let eventsSearchedMax = 256
}
