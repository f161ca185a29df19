import Raft

/// A variant of the protocol with a rule disabled, which shows why the rule is needed.
package struct Mutant: Hashable, Sendable {
  /// The known effect of disabling the rule.
  package enum Verdict: Hashable, Sendable, CaseIterable {
    /// The mutant violates a safety property.
    case unsafe
    /// No search has found a violation with the rule disabled. The rule is kept because it serves another purpose or has no cost.
    case safeWhereSearched
    /// The mutant is safe, but progress may be very slow or stop entirely.
    case livenessOnly
    /// The mutant is harmless as long as all nodes are correct. The disabled check protects against faulty peers or bounds memory use.
    case robustnessOnly
  }

  /// The mutant's number, such as `M4`, or nil if it is unnumbered.
  package let number: String?
  /// An identifier for the injected bug, such as `cutEntriesDropped`.
  package let fault: String
  /// The mutant's number if it has one, otherwise ``fault``.
  package var name: String { number ?? fault }
  /// The rules that the mutant breaks, such as `R7`.
  package let rule: String
  /// A description of the mutated behavior.
  package let title: String
  /// A description of what goes wrong when the mutant's rule is disabled.
  package let consequence: String
  package let verdict: Verdict
  /// The smallest cluster size at which the mutant fails. For a mutant that never fails, the cluster size used in the search for a failure.
  package let nodeCountMin: Int
  /// The rules that this mutant disables in the Raft core.
  package let rules: [BrokenRule]

  /// Creates a mutant that has a number, such as `M4`.
  package init(
    _ number: String, _ rule: String, _ switches: BrokenRule..., nodes: Int, verdict: Verdict = .unsafe, _ title: String,
    _ consequence: String
  ) {
    self.init(number, rule, switches, nodes, verdict, title, consequence)
  }

  /// Creates an unnumbered mutant that disables one guard in the Raft core.
  package init(rule: String, _ guarded: BrokenRule, nodes: Int, verdict: Verdict = .unsafe, _ title: String, _ consequence: String) {
    self.init(nil, rule, [guarded], nodes, verdict, title, consequence)
  }

  private init(
    _ number: String?, _ rule: String, _ switches: [BrokenRule], _ nodes: Int, _ verdict: Verdict, _ title: String, _ consequence: String
  ) {
    self.number = number
    self.rule = rule
    self.rules = switches
    fault = switches.map { $0.rawValue }.joined(separator: "+")
    nodeCountMin = nodes
    self.verdict = verdict
    self.title = title
    self.consequence = consequence
  }

  /// The name of the built-in scenario that demonstrates this mutant's failure, such as `break-m4` or `break-slot-overwritten`. Not every
  /// mutant has a scenario.
  package var scenarioName: String {
    if let number { return "break-\(number.lowercased())" }
    return "break-" + fault.reduce(into: "") { $0 += $1.isUppercase ? "-\($1.lowercased())" : "\($1)" }
  }
}

extension [Mutant] {
  /// The set of all rules that these mutants disable.
  package var broken: BrokenRules { reduce(into: []) { set, mutant in for rule in mutant.rules { set.insert(rule) } } }

  /// The mutants' names separated by commas, as accepted by the scenario setting `break=`.
  package var names: String { map { $0.name }.joined(separator: ",") }
}
