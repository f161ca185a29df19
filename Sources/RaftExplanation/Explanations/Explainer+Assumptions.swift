import Raft
import RaftSimulation

/// Explanations assume that the rules hold and that disks are reliable. If either is not so, they say that.
extension Explainer {
  /// The disks that a statement depends on.
  enum Disks {
    case none
    case of(NodeID)
    case all
    /// The entries that these nodes acknowledged at an index.
    case entries([NodeID], LogIndex)
    /// The votes in a term, of one node or of all.
    case votes(NodeID?, Term)
  }

  /// A statement that depends on these guards and disks. If one has failed, the statement is marked as not guaranteed.
  func guarantee(_ text: String, by guards: BrokenRules, disks: Disks = .none) -> String {
    if let mutant = mutant(among: guards) { return "\(switchedOff(mutant)) \(Self.caveat)\(text.afterColon)" }
    if let fault = fault(of: disks) {
      return "This would be guaranteed if disks never lost acknowledged writes: \(text.afterColon) But \(fault.deed(in: eventNumber))."
    }
    return text
  }

  private static let caveat = "So this is not guaranteed: "

  /// Removes repeated mentions of the same disabled rule.
  func withoutRepetition(_ text: String) -> String {
    settings.mutants.reduce(text) { text, mutant in
      let parts = text.split(separator: switchedOff(mutant) + " ", omittingEmptySubsequences: false)
      guard parts.count > 2 else { return text }
      let rest = parts.dropFirst(2).map { $0.hasPrefix(Self.caveat) ? "Nor is this: " + $0.dropFirst(Self.caveat.count) : String($0) }
      return parts[0] + switchedOff(mutant) + " " + parts[1] + rest.joined()
    }
  }

  /// Whether none of these guards is disabled and none of these disks has failed.
  func holds(_ guards: BrokenRules, disks: Disks = .none) -> Bool { mutant(among: guards) == nil && fault(of: disks) == nil }

  /// All disabled guards that affect safety, for statements that depend on every rule.
  var allSafetyGuards: BrokenRules { settings.mutants.filter { $0.verdict == .unsafe }.broken }

  /// The first mutant that disables one of these guards.
  func mutant(among guards: BrokenRules) -> Mutant? { settings.mutants.first { $0.rules.contains(where: guards.contains) } }

  /// The latest relevant disk fault up to the end of the event.
  func fault(of disks: Disks) -> DiskFault? {
    // Include lies that no crash has exposed yet.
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
    let name = rule.map { $0.isOfRaft ? "The rule “\($0.name)”" : $0.name } ?? "A safety check"
    return "\(name) is switched off here: \(mutant.title)."
  }

  /// The same for each mutant that affects these facts or the cited rule, unless the text already names it.
  func switchedOff(behind facts: ArraySlice<Fact>, _ rule: Rule?, unnamedIn text: String) -> String {
    settings.mutants.filter { mutant in
      let bears = mutant.bears(on: rule) || facts.contains { fact in mutant.rules.contains(where: fact.guards.contains) }
      return bears && !text.contains(mutant.title)
    }.map { " \(switchedOff($0))" }.joined()
  }
}
