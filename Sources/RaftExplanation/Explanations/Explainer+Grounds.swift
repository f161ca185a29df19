import Raft
import RaftSimulation

/// Reasons rest on rules and on disks. Where a rule is switched off or a disk has lost something, they say so, and what would have held.
extension Explainer {
  /// Whose disks a claim rests on.
  enum Disks {
    case none
    case of(NodeID)
    case all
    /// What these nodes have acknowledged at an index.
    case entries([NodeID], LogIndex)
    /// The votes in a term: of one node, or of all.
    case votes(NodeID?, Term)
  }

  /// A claim that holds as long as these guards do, and as long as disks keep what they have acknowledged. Without a guard it may be false here, so nothing
  /// is said of what would be.
  func claim(_ text: String, by guards: BrokenRules, disks: Disks = .none) -> String {
    if let mutant = mutant(amongst: guards) { return "\(switchedOff(mutant)) \(Self.doubt)\(text.afterColon)" }
    if let fault = fault(of: disks) {
      return "This would be certain if disks kept what they have acknowledged: \(text.afterColon) But \(fault.deed(in: eventNumber))."
    }
    return text
  }

  private static let doubt = "So this is not certain: "

  /// A text in which no rule is said to be switched off twice.
  func withoutRepetition(_ text: String) -> String {
    settings.mutants.reduce(text) { text, mutant in
      let parts = text.split(separator: switchedOff(mutant) + " ", omittingEmptySubsequences: false)
      guard parts.count > 2 else { return text }
      let rest = parts.dropFirst(2).map { $0.hasPrefix(Self.doubt) ? "Nor is this: " + $0.dropFirst(Self.doubt.count) : String($0) }
      return parts[0] + switchedOff(mutant) + " " + parts[1] + rest.joined()
    }
  }

  /// Whether these guards hold, and the disks.
  func holds(_ guards: BrokenRules, disks: Disks = .none) -> Bool { mutant(amongst: guards) == nil && fault(of: disks) == nil }

  /// Every guard that is switched off and breaks something: what follows from all rules together rests on each of them.
  var anyGuard: BrokenRules { settings.mutants.filter { $0.verdict == .unsafe }.broken }

  /// The first mutant that switches one of these guards off.
  func mutant(amongst guards: BrokenRules) -> Mutant? { settings.mutants.first { $0.rules.contains(where: guards.contains) } }

  /// The last thing that a disk did before, or in, the event that is told of, and that bears on the claim.
  func fault(of disks: Disks) -> DiskFault? {
    // A lie that no crash has shown yet is one all the same.
    (diskFaults + circumstances.lies).last { fault in
      guard fault.event <= eventNumber else { return false }
      return switch disks {
      case .none: false
      case .of(let node): fault.node == node
      case .all: true
      case .entries(let nodes, let index): nodes.contains(fault.node) && fault.concerns(index)
      case .votes(let node, let term): (node ?? fault.node) == fault.node && fault.doubtfulTerms?.contains(term) == true
      }
    }
  }

  /// `The rule “one vote a term” is switched off here: a restart forgets the vote.`
  func switchedOff(_ mutant: Mutant) -> String {
    let rule = mutant.switchedOff.lazy.compactMap(cited).first
    let name = rule.map { $0.isOfRaft ? "The rule “\($0.name)”" : $0.name } ?? "A guard"
    return "\(name) is switched off here: \(mutant.title)."
  }

  /// The same of every mutant that bears on some facts, or on the rule that is cited for them, and that a text does not name yet.
  func switchedOff(behind facts: ArraySlice<Fact>, _ rule: Rule?, unnamedIn text: String) -> String {
    settings.mutants.filter { mutant in
      let bears = mutant.bears(on: rule) || facts.contains { fact in mutant.rules.contains(where: fact.guards.contains) }
      return bears && !text.contains(mutant.title)
    }.map { " \(switchedOff($0))" }.joined()
  }
}
