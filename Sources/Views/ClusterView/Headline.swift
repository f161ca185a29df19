/// What the screen says about a step: one sentence about one moment, and what explains it.
package struct Headline: Hashable, Sendable {
  package enum Tone: Hashable, Sendable {
    case neutral, fastTrack, replication, election, commit, fault, violation
  }

  /// The two parts of a sentence such as `S1 steps down: S2 leads term 3.`
  struct Clauses: Hashable, Sendable {
    let statement: String
    let cause: String
  }

  package var tone: Tone
  /// The short opening sentence.
  package var lead: String
  /// The parts of the opening sentence, if it gives a cause.
  private var clauses: Clauses?
  /// The sentences that follow from the opening one.
  package var explanations: [String] = []
  /// Whether the first explanation must be shown, even if it has to be cut.
  package let needsExplanation: Bool

  /// A headline whose first explanation completes its lead.
  package init(_ tone: Tone, _ lead: String, _ explanations: String...) {
    self.tone = tone
    self.lead = lead
    self.explanations = explanations
    needsExplanation = true
  }

  init(_ item: NewsItem) {
    tone = item.tone
    lead = item.sentence
    clauses = item.clauses
    needsExplanation = item.tone == .violation
    explanations = needsExplanation ? item.reasons : Array(item.reasons.prefix(1))
  }

  /// Makes the opening sentence's cause, if it has one, the first explanation.
  package mutating func shortenLead() {
    guard let clauses = clauses.take() else { return }
    lead = clauses.statement + "."
    explanations.insert(clauses.cause.prefix(1).uppercased() + clauses.cause.dropFirst(), at: 0)
  }

  /// Everything after the opening sentence. May be empty.
  package var detail: String { explanations.joined(separator: " ") }
}
