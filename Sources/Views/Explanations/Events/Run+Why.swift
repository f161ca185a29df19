import Runs
import Simulation

extension Run {
  /// Explains a line of the event log. Nil if the event or the part does not exist.
  ///
  /// - Parameters:
  ///   - event: The number of an event on the current branch.
  ///   - part: The position of the line within the event. Line 0 describes the input.
  /// - Complexity: searches at most ``CauseFinder/eventCountMax`` earlier events for causes.
  package func explainWhy(event: Int, part: Int = 0) -> Why? {
    guard let record = record(of: event) else { return nil }
    let analysis = EventAnalysis(run: self, record: record)
    guard part >= 0, var claims = analysis.lines.dropFirst(part).first.map(analysis.explaining) else { return nil }
    if case .violation = claims.subject {
      claims.remarks = Contrast(self, brokenAt: event).map { [.avoidable($0)] } ?? []
    } else {
      claims.causes = CauseFinder(run: self, record: record).causes(of: claims.subject)
    }
    return Why(part: part, wording(claims, in: record, isDetailed: true))
  }

  /// Explains the first safety violation up to the cursor, and what would have prevented it.
  package func explainViolation() -> Why? {
    guard let record = cluster.violations.first.flatMap({ record(of: $0.event) }) else { return nil }
    return explainWhy(event: record.number, part: lines(of: record).count - record.violations.count)
  }

  /// Returns each line of an event with its explanation. Safety violations and earlier causes are left out.
  package func sentences(of event: Int) -> [(line: String, reason: String?)] {
    guard let record = record(of: event) else { return [] }
    let analysis = EventAnalysis(run: self, record: record)
    return analysis.lines.dropLast(record.violations.count).map { claims in
      let wording: EventWording = wording(analysis.explaining(claims), in: record, isDetailed: true)
      let paragraph: String = wording.paragraph(of: wording.main)
      return (wording.main.sentence, paragraph.isEmpty ? nil : paragraph)
    }
  }

  package func lines(of record: EventRecord) -> [EventLine] {
    let explainer = Explainer(cluster, explaining: record.facts)
    return EventAnalysis(run: self, record: record).lines.enumerated().map { part, claims in
      let line: EventWording.Line = wording(claims, in: record, isDetailed: false, explainer).main
      return EventLine(
        event: record.number, part: part, node: line.node, text: line.text, kind: line.kind, rule: line.rule, topic: line.topic,
        isRepetition: line.isRepetition, clauses: line.clauses)
    }
  }

  private func wording(_ claims: LineClaims, in record: EventRecord, isDetailed: Bool, _ explainer: Explainer? = nil) -> EventWording {
    EventWording(
      explainer: explainer ?? Explainer(cluster, explaining: record.facts), messageNames: messageNames, claims: claims,
      event: record.number,
      facts: record.facts, isDetailed: isDetailed)
  }
}
