import Explanations
import Raft
import Runs
import Simulation

extension ShownText {
  /// Returns the event-log lines of a run and their explanations. Sentences that differ only in their numbers appear once.
  ///
  /// - Parameter known: The sentence patterns seen so far, which are skipped.
  package static func told(in run: Run, file: String, known: inout Set<String>) -> [ShownText] {
    let values = Set(run.cluster.requests.map { $0.value.tag }.filter { !$0.contains("=") })
    var texts: [ShownText] = []
    for event in stride(from: 1, through: run.eventCount, by: 1) {
      let place = "\(file): event \(event)"
      for (line, reason) in run.sentences(of: event) {
        if known.insert(form(of: line)).inserted { texts.append(ShownText(place, line, isNote: true)) }
        if let reason, known.insert(form(of: reason)).inserted { texts.append(ShownText(place, reason, values: values)) }
      }
    }
    return texts
  }

  /// Replaces every digit with 0, so that sentences that differ only in their numbers compare equal.
  private static func form(of text: String) -> String { String(text.map { $0.isNumber ? "0" : $0 }) }
}
