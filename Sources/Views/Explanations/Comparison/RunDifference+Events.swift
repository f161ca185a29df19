import Raft
import Runs
import Simulation

extension RunDifference {
  /// The first event at which the runs differ. `here` is a line that only the old run has at that event, and `there` is one that only the
  /// new run has.
  struct Divergence: Hashable, Sendable {
    var event: Int
    var here: String?
    var there: String?
  }

  /// - Parameter impossible: The first event of the old run that the new one could not repeat.
  func divergence(impossible: Int?) -> Divergence? {
    for event in 1...old.eventCount {
      let own: EventRecord? = old.record(of: event)
      let other: EventRecord? = event == impossible ? nil : new.record(of: event)
      if own?.facts == other?.facts && own?.context.sent == other?.context.sent { continue }
      // The same fact is worded differently when a rule is disabled, so the old run words both sides for the comparison.
      let here: [String] = old.texts(of: own)
      let there: [String] = old.texts(of: other)
      let onlyThere: String? = zip(there, new.texts(of: other)).first { !here.contains($0.0) }?.1
      let divergence = Divergence(event: event, here: here.first { !there.contains($0) }, there: onlyThere)
      if divergence.here != nil || divergence.there != nil { return divergence }
    }
    return nil
  }
}

extension Run {
  /// Returns the event's lines in the event log, plus one line for each message that the event sent.
  func texts(of record: EventRecord?) -> [String] {
    guard let record else { return [] }
    return lines(of: record).filter { $0.kind != .violation }.map { $0.sentence }
      + record.context.sent.map { "\(nodeName($0.link.from)) sends \(messageNames.name(of: $0.kind)) to \(nodeName($0.link.to))" }
  }
}
