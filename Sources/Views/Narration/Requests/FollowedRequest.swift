import ClusterView
import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation

/// A request that the user follows: its life, and its part of the board.
package struct FollowedRequest: Sendable {
  /// How far to simulate in search of the next step: many election timeouts.
  package static let simulatedCountMax: Int = 1000
  private static let simulatedBatchSize: Int = 50

  @Boxed package private(set) var reader: LifeReader
  /// The index that the request has at the cursor, if any.
  package private(set) var index: LogIndex?
  /// What happened from the request through `historyEnd`.
  private var history = MessageHistory()
  private var historyEnd: Int
  private var position: RunPosition?
  private var branch: Branch.ID

  package init?(_ id: RequestLife.ID, in run: Run) {
    guard let reader = LifeReader(id, in: run) else { return nil }
    historyEnd = id - 1
    branch = run.branch
    self.reader = reader
  }

  package var life: RequestLife { reader.life }

  /// Returns false if the run's branch does not have the request.
  package mutating func update(for run: Run) -> Bool {
    if run.position == position { return true }
    guard reader.update(for: run) else { return false }
    position = run.position
    if run.branch != branch {
      branch = run.branch
      history = MessageHistory()
      historyEnd = life.id - 1
    }
    let end = life.pending == nil ? min(life.steps.last?.event ?? 0, run.cursor) : run.cursor
    history.extend(from: historyEnd + 1, through: end, in: run)
    historyEnd = max(historyEnd, end)
    let current = row(in: run).map { run.cluster.requestHistory.records[$0].index } ?? life.indexes.last
    index = current == 0 ? nil : current
    return true
  }

  /// Nil before the request has been made.
  package func value(in run: Run) -> EntryValue? { row(in: run).map { run.cluster.requestHistory.records[$0].value } }

  private func row(in run: Run) -> Int? { run.cursor >= life.id ? life.row : nil }

  /// The event of the first step after the cursor. It may lie beyond the end of the run, where single steps lead to it.
  package func nextStep(in run: Run) -> Int? {
    var reader = reader
    var ahead = run
    while reader.update(for: ahead) {
      if let step = reader.life.steps.first(where: { $0.event > run.cursor }) { return step.event }
      guard reader.life.pending != nil, ahead.eventCount < run.eventCount + Self.simulatedCountMax else { break }
      ahead.seek(to: ahead.eventCount)
      for _ in 0..<Self.simulatedBatchSize { ahead.stepForward() }
    }
    return nil
  }

  /// The request's copies in the logs.
  package func cells(in run: Run) -> [Highlight] {
    run.cluster.nodes.flatMap { node in
      life.indexes.filter { index in node.entry(at: index).map { reader.isCopy($0) } == true }.map { Highlight.cell(node.id, $0) }
    }
  }

  /// Leaves on the board only the request's messages, and the rivals, faults and elections that affected it.
  package func narrow(_ view: inout ClusterView, of run: Run, indexes: ClosedRange<LogIndex>) {
    let life = life
    guard run.cursor >= life.id else { return }
    var past = history.part(life.id...run.cursor)
    past.keepMessages(life.messages)
    let values = ValueNames(history: past, cluster: run.cluster, window: LogWindow(run.cluster, indexes: indexes))
    var builder = MessageViewBuilder(values: values, cluster: run.cluster)
    let heartbeats = past.board.heartbeats.filter { life.messages.contains($0.item.number) }
    var messages = (heartbeats + past.messages).suffix(Run.boardMessageCountMax).map { builder.view(of: $0) }
    messages += view.messages.filter { life.messages.contains($0.number) }.prefix(Run.boardMessageCountMax)
    let notes = Self.notes(past.board.notes(values), about: life, messages)
    view.waves = Wave.waves(of: messages, notes: notes + laterOutages(after: notes, in: run))
    view.requestDelays = row(in: run).map { [run.cluster.delays(ofRequestAt: $0, values)] } ?? []
  }

  /// The crashes and restarts without which a node's lifeline would not lead to its present state.
  private func laterOutages(after notes: [BoardNote], in run: Run) -> [BoardNote] {
    let milestones = run.milestones(in: life.id...run.cursor)
    return run.cluster.nodes.compactMap { node in
      let last = notes.last { $0.node == node.id && ($0.kind == .crash || $0.kind == .restart) }
      let seemsAlive = last?.kind != .crash
      guard seemsAlive != node.isAlive else { return nil }
      let change: Development = node.isAlive ? .restarted(node.id) : .crashed(node.id)
      guard let event = milestones.last(where: { $0.development == change })?.event else { return nil }
      if node.isAlive { return BoardNote(.restart, event: event, node: node.id, "restarts") }
      return BoardNote(.crash, event: event, node: node.id, "crashed")
    }
  }

  private static func notes(_ notes: [BoardNote], about life: RequestLife, _ messages: [MessageView]) -> [BoardNote] {
    let steps = Set(life.steps.map { $0.event })
    let traffic = Set(messages.flatMap { [$0.sentIn, $0.endedIn ?? $0.sentIn] })
    return notes.filter { note in
      switch note.kind {
      // A bare "commits" or "answers" would be taken for this request's.
      case .commit: life.steps.contains { $0.event == note.event && $0.kind == .commit }
      case .answer: life.steps.contains { $0.event == note.event && $0.kind == .answer }
      default: steps.contains(note.event) || traffic.contains(note.event)
      }
    }
  }
}
