import Raft
import Runs
import Simulation
import TextFormats

/// Produces the English text of one event log line from the line's ``EventClaim`` values. This type never reads the cluster's state.
struct EventWording {
  struct Line {
    var node: NodeID?
    /// What happened, without the node's name.
    var text: String
    var kind: LineKind
    var rule: Rule?
    var topic: EventLine.Topic?
    var isRepetition: Bool = false
    var clauses: EventLine.Clauses?
    let isDetailed: Bool
    var why: String = ""
    var principle: String = ""
    var arithmetic: [String] = []

    var sentence: String { node.map { "\(nodeName($0)) \(text)" } ?? text }

    /// Adds the reason that is shown when the user asks for an explanation of the line.
    func because(_ text: @autoclosure () -> String) -> Line { adding { $0.why = text() } }
    /// Adds a general statement about Raft to the explanation. It is printed only if its ``Assumptions`` hold.
    func inGeneral(_ text: @autoclosure () -> String) -> Line { adding { $0.principle = text() } }
    func comparing(_ numbers: @autoclosure () -> [String]) -> Line { adding { $0.arithmetic = numbers() } }

    /// Adds a colon and a second clause to the text.
    func ending(with cause: String) -> Line {
      var line = self
      line.clauses = EventLine.Clauses(statement: sentence, cause: cause)
      line.text += ": " + cause
      return line
    }

    func about(_ topic: EventLine.Topic?) -> Line {
      var line: Line = self
      line.topic = topic
      return line
    }

    private func adding(_ detail: (inout Line) -> Void) -> Line {
      var line: Line = self
      if isDetailed { detail(&line) }
      return line
    }
  }

  let explainer: Explainer
  let messageNames: MessageNames
  let claims: LineClaims
  /// The number of the event that the line belongs to.
  let event: Int
  let facts: [Fact]
  /// Whether to build the explanation too. The event log needs only the text of each line.
  var isDetailed: Bool = false

  var settings: ClusterSettings { explainer.settings }
  var message: Message? { if case .delivered(let item)? = facts.first { item.message } else { nil } }
  /// The node's state just before its decision, if that was recorded.
  var before: NodeStateSummary? { if case .was(_, let summary)? = claims.facts.first { summary } else { nil } }

  func line(_ node: NodeID?, _ text: String, _ kind: LineKind = .neutral, _ rule: Rule? = nil) -> Line {
    Line(node: node, text: text, kind: kind, rule: explainer.cited(rule), isDetailed: isDetailed)
  }

  /// Whether the node that the line is about is a voter in its own configuration.
  var isVoter: Bool { !claims.details.contains { if case .nonVoter = $0 { true } else { false } } }

  func name(of kind: MessageKind) -> String { messageNames.name(of: kind) }

  func whose(_ voter: NodeID, at node: NodeID) -> String { voter == node ? "its own" : "\(nodeName(voter))'s" }

  /// The receivers of a broadcast. The details name them if a node was left out, which happens after a membership change.
  var everyone: String {
    for case .sent(_, _, let receivers) in claims.details { return nodeNames(receivers) }
    return "all nodes"
  }

  /// How to refer to the sender of the message. It is a former leader if it no longer leads or has a successor.
  var leaderTitle: String { claims.details.isEmpty ? "the leader" : "the former leader of term \(message?.term ?? 0)" }

  /// Returns a clause such as `S1 is the leader` or, for a former leader, `S1 was the leader of term 1 when it sent this`.
  func leading(_ leader: NodeID) -> String {
    claims.details.isEmpty ? "\(nodeName(leader)) is the leader" : sentence(.formerLeader(node: leader, term: message?.term ?? 0))
  }

  /// Returns the paragraph that explains a line. It is empty if there is nothing to add.
  func paragraph(of line: Line) -> String {
    let remarks: [String] = claims.remarks.map { sentence($0) + "." }
    let rest: [String] =
      switch claims.premise {
      case .afterwards(let rule)?: remarks + ["\(sentence(.afterwards(rule)))."]
      case .diskFault(let fault)? where !line.principle.isEmpty:
        remarks + ["\(fault.summaryText(in: event)), so Raft's guarantees may not hold."]
      case nil where claims.omitsPrinciple: remarks
      default: [line.principle] + remarks
      }
    return ([line.why] + rest).filter { !$0.isEmpty }.joined(separator: " ")
  }

  var main: Line {
    switch claims.subject {
    case .fact(let fact): line(for: fact)
    case .violation(let violation): line(for: violation)
    default: line(nil, sentence(claims.subject))
    }
  }

  /// Renders a claim as a sentence, without the final period.
  func sentence(_ claim: EventClaim) -> String {
    switch claim {
    case .fact(let fact): line(for: fact).sentence
    case .input(let input): "\(Command(for: input)): \(Command(for: input).verb.help)"
    case .violation(let violation): line(for: violation).text
    case .afterwards(let claim): Wording(explainer: explainer, messageNames: messageNames).sentences([claim])
    case .replaced(let node, let other, let term):
      "\(nodeName(other)) has since been elected in term \(term), but \(nodeName(node)) does not know that yet"
    case .formerLeader(let node, let term): "\(nodeName(node)) was the leader of term \(term) when it sent this"
    case .resetsTimer(let node): "\(nodeName(node)) resets its election timer"
    case .nonVoter(let node, let isLearner):
      "\(nodeName(node)) is \(isLearner ? "a learner" : "not a member, as far as it knows"), so it does not start elections"
    case .configured(let node, .change): "\(nodeName(node)) has applied a membership change and uses the new configuration from now on"
    case .configured(let node, .disk): "\(nodeName(node)) loaded its configuration from disk"
    case .configured(let node, .founding): "\(nodeName(node)) is new, so it starts with the cluster's initial configuration"
    case .configured(let node, .snapshot): "\(nodeName(node)) took its configuration from the snapshot that it restored"
    case .sent(let node, let kind, let receivers): "\(nodeName(node)) sends \(name(of: kind)) to \(nodeNames(receivers))"
    case .nothingSent: "This event sends no messages"
    case .proposalSent(let node, _, let only): "\(nodeName(node)) sends the value to \(only.map { "\(nodeName($0)) only" } ?? everyone)"
    case .voteNotSent(let node): "\(nodeName(node)) has not sent the vote"
    case .repeatedVote(let candidate, let voter): "\(nodeName(candidate)) has already counted a reply from \(nodeName(voter))"
    case .votesWithoutValue(_, _, let count): "It has \(counted(count, "vote")), but only by ID, and has received no value"
    case .countsOwnEntries(let node, let index):
      "As the leader, \(nodeName(node)) now counts its own copy of the entries up to index \(index) toward a quorum"
    case .countsOwnVote(let node): "\(nodeName(node)) can now count its own vote"
    case .lyingDisk(let node): "\(nodeName(node))'s disk only claims to write, and the next crash will lose the data"
    case .alreadyHad(let node, let last): "The log does not change, because \(nodeName(node)) already had the entries up to index \(last)"
    case .discarded(let node, let entries): "\(nodeName(node)) discards \(valuesAt(entries))"
    case .alreadyCommitted(let index): "Index \(index) is already committed"
    case .committedFastBefore(let first, let last): "The fast track had already committed \(indexRange(first, last))"
    case .appliedBefore(let node, let index): "\(nodeName(node)) had already applied the entries up to index \(index)"
    case .appliesNow(let node, _): "\(nodeName(node)) can now apply the committed entries"
    case .unwritten(let node, let last):
      "\(nodeName(node)) applies only entries that are on disk, and its log on disk ends at index \(last)"
    case .placed(let leader, let position, let content):
      "\(nodeName(leader)) has already put \(explainer.quoted(content, at: position)) at that index"
    case .blocked(_, _, .undecided(let index)): "index \(index) has to be decided first"
    case .blocked(_, _, .uncommitted(let index)): "index \(index) has to commit first"
    case .blocked(_, _, .handingOver(let node)): "it cannot decide while it is transferring leadership to \(nodeName(node))"
    case .blocked(_, _, .tailFull): "it cannot decide now, because its uncommitted entries have reached their limit"
    case .blocked(_, _, .closed(let closure)): "the fast track is closed (\(closure.phrase))"
    case .reason(let node, let reason): sentence(reason, at: node)
    case .proposal(let node, let remark): sentence(remark, at: node)
    case .cause(_, let fact, let number): number.flatMap { receipt(of: $0, fact) } ?? cause(fact)
    case .guaranteed: main.principle
    case .diskFault(let fault): fault.summaryText(in: event)
    case .wouldStepDown(let leader, _): "If the reply arrives, \(nodeName(leader)) learns of the newer term and steps down"
    case .avoidable(.without(let event, _)): "Without event \(event), the same commands cause no violation"
    case .avoidable(.withAllRules(let isComplete, let divergence)):
      [
        "Replaying the same steps without the bug causes no violation\(isComplete ? "" : " (steps that are no longer possible are skipped)")",
        divergence.map { "The two runs diverge at event \($0.event)" },
        divergence?.here.map {
          "With the bug, the event log shows “\($0)”\(divergence?.there == nil ? ", which the other run lacks" : "")"
        },
        divergence?.there.map {
          "Without the bug, the event log shows “\($0)”\(divergence?.here == nil ? ", which this run lacks" : " instead")"
        },
      ].compactMap { $0 }.joined(separator: ". ")
    }
  }

  /// Describes the event in which an earlier reply arrived. Nil for the message that the current event delivers, because that cause is the
  /// event that sent it.
  private func receipt(of number: MessageNumber, _ fact: Fact) -> String? {
    for case .delivered(let item) in facts where item.number == number { return nil }
    switch fact {
    case .decision(let node, .fastVoteCounted), .decision(let node, .pollCounted), .progressed(let node, _, _, _),
      .decision(let node, .directAcknowledgementCounted), .decision(let node, .directVoteCounted):
      return "\(nodeName(node)) learned that \(cause(fact))"
    default: return nil
    }
  }

  private func cause(_ fact: Fact) -> String {
    if case .decision(_, let decision) = fact, let copy = decision.directCopy {
      return "\(nodeName(copy.voter)) \(copy.track == .fast ? "voted at" : "acknowledged") index \(copy.index)"
    }
    switch fact {
    case .decision(_, .fastVoteCounted(let index, let voter, let content, _, _, _)):
      return "\(nodeName(voter)) voted for \(explainer.quoted(content)) at index \(index)"
    case .decision(let leader, .decided(let index, _, _, _, _, _, _)): return "\(nodeName(leader)) chose the value for index \(index)"
    case .decision(let leader, .appended(let index, _, _, _)): return "\(nodeName(leader)) appended index \(index)"
    case .progressed(_, let follower, _, let progress): return "\(nodeName(follower)) acknowledged index \(progress.match)"
    case .decision(_, .pollCounted(let voter, let granted, _, _)):
      guard case .fact(.decision(_, .recovered(let index, _, let reports, _, _))) = claims.subject,
        let content = reports.first(where: { $0.voter == voter })?.content
      else { return "\(nodeName(voter)) \(granted ? "granted" : "refused") its vote" }
      return "\(nodeName(voter)) reported \(content.isNone ? "nothing" : explainer.quoted(content)) at index \(index)"
    case .delivered(let item):
      let number: String = item.copyOf.map { "\($0), which the network duplicated as #\(item.number)" } ?? "\(item.number)"
      return "\(nodeName(item.sender)) sent \(name(of: item.message.kind)) #\(number)"
    default: return line(for: fact).sentence
    }
  }

  /// Describes a safety violation. The line cites a disabled rule if there is one, or else the first rule that the violated property
  /// depends on.
  private func line(for violation: Violation) -> Line {
    let rules: [Rule] = violation.rule.split(atText: ", ").compactMap { explainer.cited(Rule(name: String($0))) }
    let off: [Rule] = settings.mutants.flatMap { $0.switchedOff }.compactMap(explainer.cited)
    let rule: Rule? = off.first(where: rules.contains) ?? off.first ?? rules.first
    let note: String =
      settings.mutants.first { $0.hasEffect(on: rule) }.map { ". \(explainer.switchedOff($0, rule: rule).asSentence)" } ?? ""
    let mutants: [String] = settings.mutants.map { mutant in
      " This run has an injected bug (\(mutant.name)): \(mutant.title). The risk is that \(mutant.consequence)."
    }
    let isRaft: Bool = violation.diskFault == nil
    let basis: String = list(
      (rules.isEmpty ? [violation.rule] : rules.map { $0.phrase }) + (isRaft ? [] : ["disks that never lose acknowledged writes"]))
    let property: String = Invariants.property(of: violation.checker, fastPath: settings.fastPath)
    let title: String = "SAFETY BROKEN\(isRaft ? "" : " BY A DISK FAULT") (\(violation.plainName))"
    let fault: String = violation.diskFault.map { ". The cause is that \($0)" } ?? ""
    return line(nil, "\(title): \(violation.explanation)\(fault)\(note)", .violation, rule)
      .because("\(violation.explanation). This violates the invariant “\(property)” That invariant relies on \(basis).\(mutants.joined())")
  }
}
