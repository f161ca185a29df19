import ClusterView
import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation

/// Says that a step has no news, and what went on instead.
struct QuietNews {
  let step: StepFacts

  func item(of outerRecords: [EventRecord]) -> NewsItem {
    let makesProgress = Self.raisesCommitIndex(outerRecords) || raisesDirectTally
    if makesProgress { return NewsItem(.quiet, event: step.run.cursor, .neutral, activity.asSentence + ".") }
    var item = NewsItem(.quiet, event: step.run.cursor, .neutral, "Nothing new", cause: activity)
    // Someone who steps through single events wants to know why this one did nothing.
    if step.records.count == 1 && !step.records[0].isRoutine {
      item.reasons = step.run.newsLine(of: step.run.cursor).map { [$0.fullSentence] } ?? []
    }
    return item
  }

  /// Whether the step ends with a vote or an acknowledgement that a waiting proposer counts.
  private var raisesDirectTally: Bool {
    guard let message = step.records.last?.delivered?.message, message.isCopy else { return false }
    return DirectWait.oldest(in: step.cluster).contains { wait in wait.tracks.contains { wait.isCounted(message, on: $0) } }
  }

  /// A commit index can rise over entries whose commit is no news.
  private static func raisesCommitIndex(_ records: [EventRecord]) -> Bool {
    for record in records {
      for case .decision(_, .frontiersLearned) in record.facts { return true }
      for case .decision(_, .committedClassic) in record.facts { return true }
    }
    return false
  }

  var activity: String {
    let wave = step.records.reversed().prefix { record in !record.facts.contains { if case .ticked = $0 { true } else { false } } }
    let delivered = wave.compactMap { $0.delivered }
    guard let last = delivered.first(where: { !$0.isHeartbeat }) ?? delivered.first else {
      let heartbeat = step.records.last?.context.sent.first { $0.kind == .heartbeat }
      return heartbeat.map { "time passes, and \(nodeName($0.link.from)) sends its heartbeats" } ?? "time passes"
    }
    let alike = delivered.filter { $0.message.kind == last.message.kind }
    let senders = Subject(alike.map { $0.sender })
    let noun = MessageNames.plainName(of: alike.map { $0.message })
    let areOldAcknowledgements = alike.allSatisfy { item in
      item.message.kind == .appendResponse && !item.message.reject && item.message.index > 0 && step.isCommitted(item.message.index)
    }
    if areOldAcknowledgements { return "\(senders.says("acknowledge")) what is already committed" }
    if alike.count == 1 { return "\(senders.owning(noun)) reaches \(nodeName(last.message.to))" }
    return (senders.isOne ? "\(senders.names)'s \(plural(noun))" : senders.owning(noun)) + " arrive"
  }
}
