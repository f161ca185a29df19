import ClusterView
import Raft
import TextFormats

/// The description of one event.
package struct TraceEventLine: Hashable, Sendable {
  package var step: Int
  package var node: NodeID?
  /// What happened, without the node's name.
  package var text: String
  package var tone: Headline.Tone
}

extension TraceRun {
  static func id(_ node: Node) -> NodeID { NodeID(node + 1) }

  /// The nodes' names in ID order, abbreviated in a way that keeps them distinct.
  package var nodeNames: [String] {
    let names: [String] = replay.nodes.map { $0.name.isEmpty ? "\"\"" : TraceReport.oneLine($0.name) }
    let labels = ValueLabels(names, length: 12)
    return names.map { labels[$0] }
  }

  /// The time of an event in microseconds, if the file has one.
  package func time(of step: Int) -> Int64? { replay.events[step - 1].time }

  /// Returns the node that reported an event and the event's index in that node's history, or nil if it belongs to no node's history.
  func nodeLine(of step: Int) -> (node: Node, line: Int)? {
    guard let node = replay.node(of: replay.events[step - 1]) else { return nil }
    let line: Int = replay[node].line(at: step - 1)
    return replay[node].lines[line].position == step - 1 ? (node, line) : nil
  }

  package func line(of step: Int) -> TraceEventLine {
    let event: ParsedEvent = replay.events[step - 1]
    var (text, tone): (String, Headline.Tone) = words(for: event, step: step)
    switch event.body {
    case .note, .reset, .gap, .call, .return: break
    default:
      if nodeLine(of: step) == nil {
        text = text + " (ignored: from an earlier incarnation of the node)"
        tone = .neutral
      }
    }
    if findings.contains(where: { $0.step == step && $0.certainty == .violation }) { tone = .violation }
    return TraceEventLine(step: step, node: replay.node(of: event).map(Self.id), text: TraceReport.oneLine(text), tone: tone)
  }

  /// Returns the traced program's own name for the message's type.
  func name(of send: SendReport) -> String { send.type.map { TraceReport.oneLine(Replay.shortened(replay.text($0), to: 32)) } ?? "message" }

  private func words(for event: ParsedEvent, step: Int) -> (String, Headline.Tone) {
    let position = Int32(step - 1)
    switch event.body {
    case .state(let report): return words(for: report, step: step)
    case .log(let from, let entries):
      guard let last = entries.last else { return ("has a log that ends at index \(from - 1)", .replication) }
      let earlier: String = entries.count > 1 ? "\(Replay.entries(from, from + entries.count - 1)), ending with " : ""
      return ("has \(earlier)\(replay.describe(last)) at index \(from + entries.count - 1)", .replication)
    case .slot(let index, let value):
      return (value.map { "self-approves \(replay.quoted($0)) at index \(index)" } ?? "clears its slot at index \(index)", .fastTrack)
    case .snapshot(_, let index): return ("has a snapshot up to index \(index)", .replication)
    case .send(let send):
      guard let message = replay.messages.message(at: position) else { return ("sends \(name(of: send))", .neutral) }
      return ("sends \(summary(of: message)) to \(replay.name(message.to))", .neutral)
    case .receive(let id):
      let doubt: String? = replay.messages.ambiguousReceives[position].map { "\($0) sends match, and it is unknown which one arrived" }
      guard let message = replay.messages.message(at: position) else {
        return ("receives message \(replay.text(id)); \(doubt ?? "no send matches")", .neutral)
      }
      return ("receives \(summary(of: message)) from \(replay.name(message.from))" + (doubt.map { "; \($0)" } ?? ""), .neutral)
    case .config(let membership):
      let outgoing: String = membership.outgoing.isEmpty ? "" : ", outgoing " + membership.outgoing.map(replay.text).joined(separator: " ")
      return ("uses the voters " + membership.voters.map(replay.text).joined(separator: " ") + outgoing, .neutral)
    case .apply(let index, let value): return ("applies " + (value.map { replay.quoted($0) + " at " } ?? "") + "index \(index)", .commit)
    case .applySnapshot(let index): return ("applies a snapshot up to index \(index)", .commit)
    case .crash: return ("crashes", .fault)
    case .restart: return ("restarts", .neutral)
    case .call(let report): return (words(for: report, verb: "calls"), .neutral)
    case .return(let report): return (words(for: report, verb: "returns from"), .neutral)
    case .note(let text), .reset(let text):
      return (text.map { replay.events.source.symbols[$0] }.map { Replay.shortened($0, to: 400) } ?? sourceText(of: step), .neutral)
    case .gap: return ("damaged line: " + sourceText(of: step, length: 80), .fault)
    }
  }

  /// Describes a `state` event. Only the fields that changed are mentioned, because many programs print every field in each such event.
  private func words(for report: StateReport, step: Int) -> (String, Headline.Tone) {
    guard let (node, line) = nodeLine(of: step) else { return ("reports its state", .neutral) }
    let state: NodeState = replay[node][line]
    let before: NodeState = replay[node][line - 1]
    var parts: [String] = []
    if let role = state.role, role != before.role || state.term != before.term {
      parts.append("is \(role == .leader ? "the" : "a") \(role.name)" + (state.term.map { " in term \($0)" } ?? ""))
    } else if let term = state.term, term != before.term {
      parts.append("is in term \(term)")
    }
    if let vote = state.vote, vote != before.vote || state.term != before.term {
      if case .node(let other) = vote {
        parts.append("votes for \(other == node ? "itself" : replay.name(other))")
      } else {
        parts.append("has no vote")
      }
    }
    let tone: Headline.Tone = parts.isEmpty ? .commit : .election
    if let commit = state.commit, commit != before.commit { parts.append("has commit index \(commit)") }
    return parts.isEmpty ? ("reports an unchanged state", .neutral) : (parts.joined(separator: ", "), tone)
  }

  private func words(for report: ClientReport, verb: String) -> String {
    let parts: [Symbol?] = [report.operation, report.key, report.value ?? nil]
    return (["client", report.client.map(replay.text), verb, "#" + replay.text(report.id)] + parts.map { $0.map(replay.text) })
      .compactMap { $0 }.joined(separator: " ")
  }

  private func summary(of message: TraceMessage) -> String {
    let content: MessageView.Content = content(of: message)
    let details: [String] = [content.value, content.detail].filter { !$0.isEmpty }
    return content.verb + (details.isEmpty ? "" : " (\(details.joined(separator: ", ")))")
  }

  func content(of message: TraceMessage) -> MessageView.Content {
    let details: SendReport.Details = message.details
    let purpose: MessageView.Purpose =
      switch message.kind {
      case .vote, .voteResponse, .preVote, .preVoteResponse: .election
      case .append, .appendResponse, .snapshot: .replication
      case .fastProposal, .fastVote: .fastTrack
      default: .other
      }
    var content = MessageView.Content(kind: message.kind ?? .propose, verb: name(of: message.report), purpose: purpose)
    content.isForeign = true
    if message.kind?.isResponse == true, let isYes = purpose == .election ? details.granted : details.success {
      content.value = isYes ? "yes" : "no"
    } else if message.kind == .append, let index = details.prevIndex, let end = details.endIndex {
      content.value = end == index ? "empty after \(index)" : end == index + 1 ? "\(end)" : "\(index + 1)-\(end)"
    }
    let commit: String? = message.isAppend ? details.commit.map { "commit \($0)" } : nil
    content.detail = [details.term.map { "term \($0)" }, commit].compactMap { $0 }.joined(separator: ", ")
    return content
  }

  /// Returns a one-line summary of an event: the rule that it breaks, if any, or else what it did.
  package func headline(at step: Int) -> Headline {
    guard step > 0 else { return Headline(.neutral, "This is the start of the run.") }
    let own: [Finding] = findings.filter { $0.step == step }
    if step == failureStep, let failure {
      if step == openingStep, let main = mainFinding, main.certainty != .violation {
        let lead = "Likely cause, at \(replay.place(Int32(main.step - 1))):"
        return Headline(.fault, lead, TraceReport.oneLine(main.text), "The test failed: \(failure.text)")
      }
      if own.isEmpty { return Headline(.fault, "The test failed:", failure.text) }
    }
    if let finding = own.first(where: { $0 == mainFinding }) ?? own.first(where: { $0.certainty == .violation }) ?? own.first {
      let verb: String = finding.certainty == .violation ? "Breaks" : finding.certainty == .hint ? "Hint about" : "May break"
      let lead: String = "\(verb) \(finding.rule.rawValue) at \(replay.place(Int32(step - 1))):"
      return Headline(finding.certainty == .violation ? .violation : .fault, lead, TraceReport.oneLine(finding.text))
    }
    let line: TraceEventLine = line(of: step)
    let subject: String = nodeLine(of: step).map { TraceReport.oneLine(replay.subject($0.node)) + " " } ?? ""
    return Headline(line.tone, "\(subject)\(line.text)", "(\(replay.place(Int32(step - 1)))).")
  }

  static func milestones(_ replay: Replay, _ elections: Elections, _ findings: [Finding]) -> [SequenceNote] {
    var notes: [SequenceNote] = elections.all.map {
      SequenceNote(.elected, event: Int($0.position) + 1, node: id($0.node), text: "leads term \($0.term)")
    }
    var highest: Int = 0
    replay.forEachLine { node, line in
      let line: NodeLine = replay.nodes[Int(node)].lines[line]
      if line.kind == .crash { notes.append(SequenceNote(.crash, event: Int(line.position) + 1, node: id(node), text: "crashes")) }
      if line.kind == .restart { notes.append(SequenceNote(.restart, event: Int(line.position) + 1, node: id(node), text: "restarts")) }
      guard let commit = line.state.commit, commit > highest else { return }
      highest = commit
      notes.append(SequenceNote(.commit, event: Int(line.position) + 1, node: id(node), text: "commits \(commit)"))
    }
    notes += findings.filter { $0.certainty == .violation }.map {
      SequenceNote(.violation, event: $0.step, node: $0.node.map(id), text: "breaks \($0.rule.rawValue)")
    }
    return notes.sorted { $0.event < $1.event }
  }

  package func timeline(at step: Int, resolution: Int) -> TimelineView {
    let kinds: [SequenceNote.Kind: TimelineView.Kind] = [.violation: .violation, .elected: .election, .crash: .fault, .restart: .heal]
    let marks: [TimelineView.Marker] = milestones.map { TimelineView.Marker(event: $0.event, kind: kinds[$0.kind] ?? .classicCommit) }
    let names: [String] = nodeNames
    return TimelineView(eventCount: stepCount, cursor: step, milestones: marks, resolution: resolution) { mark in
      let notes: ArraySlice<SequenceNote> = milestones[milestones.partitionPoint { $0.event >= mark.event }...].prefix {
        $0.event == mark.event
      }
      guard let note = notes.first(where: { kinds[$0.kind] ?? .classicCommit == mark.kind }) else { return "" }
      return (note.kind == .commit ? "" : note.node.map { names[Int($0) - 1] + " " } ?? "") + note.text
    }
  }

  /// An event's source line, description and headline.
  package func searchableTexts(at step: Int) -> [String] {
    let source = String(decoding: replay.events.source.text(of: replay.events[step - 1].line), as: UTF8.self)
    let subject = nodeLine(of: step).map { replay.name($0.node) + " " } ?? ""
    let headline = headline(at: step)
    return [source, subject + line(of: step).text, "\(headline.lead) \(headline.detail)"]
  }
}
