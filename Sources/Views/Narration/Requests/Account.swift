import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation

/// The answer to "why?" about a request, a node or an index: what happened to it, where it stands, and what would help.
package struct Account: Sendable {
  package enum Subject: Hashable, Sendable {
    case request(RequestLife.ID)
    case goal(GoalSubject)
  }

  /// Something that happened up to the cursor.
  package struct Happening: Hashable, Sendable {
    /// Nil for a wait between two events.
    package let event: Int?
    package let text: String
  }

  /// How far back to look for what happened to a node.
  private static let eventCountMax: Int = 4096

  /// Oldest first.
  package private(set) var past: [Happening] = []
  /// Where it stands, in one sentence.
  package private(set) var conclusion: String = ""
  package private(set) var causes: [String] = []
  /// What waiting would achieve, or that nothing helps.
  package private(set) var outlook: String?
  package private(set) var advice: WhyNot.Advice?
  /// The counts and the obstacles behind the conclusion. Nil for a request that has ended.
  package private(set) var diagnosis: WhyNot?

  package init(of subject: Subject, in run: Run) {
    switch subject {
    case .request(let id):
      guard let reader = LifeReader(id, in: run) else { return }
      past = Self.past(of: reader.life, in: run)
      tell(of: reader, in: run)
    case .goal(let goal):
      past = Self.past(of: goal, in: run)
      tell(run.whyNot(goal, isHurried: true))
    }
  }

  /// The whole answer as plain text.
  package var lines: [String] {
    let happenings: [String] = past.map { happening in (happening.event.map { "event \($0): " } ?? "  ") + happening.text }
    let standing: String = ([conclusion] + causes).joined(separator: " ")
    return happenings + [standing] + (diagnosis.map { Array($0.lines.dropFirst()) } ?? [outlook, advice?.text].compactMap { $0 })
  }

  private mutating func tell(_ answer: WhyNot) {
    diagnosis = answer
    conclusion = answer.conclusion
    causes = answer.mainCauses
    outlook = answer.outlook
    advice = answer.advice
  }

  private mutating func tell(of reader: LifeReader, in run: Run) {
    let name: String = reader.life.name.asSentence
    guard reader.life.id <= run.cursor else {
      conclusion = "\(name) has not been requested yet."
      return
    }
    guard let row = reader.life.row else { return reader.question(in: run).map { tell(run.whyNot($0, isHurried: true)) } ?? () }
    let record: RequestRecord = run.cluster.requestHistory.records[row]
    if record.answer != nil {
      conclusion = "\(name) is answered."
      return
    }
    if record.commit == nil, let loss = record.loss {
      conclusion = "\(name) is lost: \(run.cluster.words(for: loss, of: record))."
      outlook = "Its client has to send it again."
      advice = record.isRead ? nil : run.advice(forLostWrite: row)
    } else if record.commit == nil && !record.isRead {
      tell(run.whyNot(write: row))
    } else if let goal = reader.question(in: run) {
      tell(run.whyNot(goal, isHurried: true))
      guard record.commit != nil else { return }
      var finder = StatusFinder(run.cluster)
      let status: RequestStatus = finder.status(ofRequestAt: row)
      if status.cause != .noLeader { causes.insert(conclusion, at: 0) }
      conclusion = "\(name) is \(status.text)."
    }
  }

  // MARK: What happened

  private static func past(of life: RequestLife, in run: Run) -> [Happening] {
    // The last line of an open life is its status, and its waits last until the end of the branch.
    let lines = life.lines.dropLast(life.pending == nil ? 0 : 1).filter { line in line.step.map { $0.event <= run.cursor } ?? run.isAtHead }
    return lines.map { Happening(event: $0.step?.event, text: $0.text) }
  }

  private static func past(of goal: GoalSubject, in run: Run) -> [Happening] {
    switch goal {
    case .commit(let index, _):
      let holders: [NodeID] = (run.cluster.leader.map { [$0] } ?? []) + run.cluster.nodes.map { $0.id }
      guard let life = holders.lazy.compactMap({ run.requestID(at: index, of: $0) }).first.flatMap(run.life) else { return [] }
      var past: [Happening] = past(of: life, in: run)
      if let first = past.first { past[0] = Happening(event: first.event, text: "\(life.name): \(first.text)") }
      return past
    case .elect(let node), .lag(let node):
      guard run.cursor > 0 else { return [] }
      return run.milestones(in: max(1, run.cursor - eventCountMax)...run.cursor).compactMap { milestone in
        words(for: milestone.development, about: node).map { Happening(event: milestone.event, text: $0) }
      }
    case .read, .fastTrack: return []
    }
  }

  private static func words(for development: Development, about node: NodeID) -> String? {
    let name: String = nodeName(node)
    return switch development {
    case .crashed(node): "\(name) crashes"
    case .restarted(node): "\(name) restarts"
    case .elected(let winner, let term): "\(nodeName(winner)) is elected for term \(term)"
    case .candidacyFailed(node, let term): "\(name) does not win term \(term)"
    case .steppedDown(node, _, _): "\(name) steps down"
    case .installedSnapshot(node, let index): "\(name) installs a snapshot up to index \(index)"
    default: nil
    }
  }
}

extension Run {
  /// The subjects that apply at the cursor. The first is what a user would ask about: a request that is lost or waiting, if there is one.
  ///
  /// - Parameter followed: The request that the user follows, which comes first.
  package func whySubjects(about node: NodeID, following followed: RequestLife.ID?) -> [Account.Subject] {
    let records = cluster.requestHistory.records
    // Recordings do not say which entry belongs to which request.
    let unanswered = records.indices.filter { records[$0].answer == nil && !settings.isRecorded }.suffix(Self.requestCountMax).reversed()
    let requests: [RequestLife.ID] = (followed.map { [$0] } ?? []) + unanswered.map { records[$0].event }.filter { $0 != followed }
    return requests.map { .request($0) } + openQuestions(about: node).map { .goal($0) }
  }

  private static let requestCountMax: Int = 3

  /// The subject's name on a tab.
  package func name(of subject: Account.Subject) -> String {
    switch subject {
    case .request(let id):
      guard let record = cluster.requestHistory.records.last(where: { $0.event == id }) else { return "the request" }
      return record.isRead ? "read \(FallBack.label(record.value)) at \(nodeName(record.node))" : FallBack.label(record.value)
    case .goal(.commit(let index, _)): return "commit \(index)"
    case .goal(.elect(let node)): return "elect \(nodeName(node))"
    case .goal(.fastTrack): return "fast track"
    case .goal(.read(let number)): return "read \(number)"
    case .goal(.lag(let node)): return "catch up \(nodeName(node))"
    }
  }
}
