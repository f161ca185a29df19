import Runs
import Simulation

extension Run {
  /// Returns the event-log lines for an event on the current branch: first the input, then its effects.
  package func lines(of event: Int) -> [EventLine] { record(of: event).map(lines) ?? [] }

  /// Returns the event-log lines for a range of events. This replays past events once for the whole range, not once per event.
  package func lines(of events: ClosedRange<Int>) -> [EventLine] {
    let range = max(events.lowerBound, 1)...max(min(events.upperBound, eventCount), 1)
    return records(range).flatMap(lines)
  }

  /// Returns the last `countMax` lines of the event log up to and including an event, oldest first.
  package func lines(endingAt event: Int, countMax: Int) -> [EventLine] {
    var lines: [EventLine] = []
    var number = min(event, eventCount)
    while number > 0 && lines.count < countMax {
      let batch = latestRecords(endingAt: number, countMax: countMax)
      lines = batch.flatMap(self.lines) + lines
      number -= max(batch.count, 1)
    }
    return Array(lines.suffix(countMax))
  }

  /// Returns the event-log lines for a range of events, skipping events that are only a tick or a heartbeat.
  package func notableLines(of events: ClosedRange<Int>) -> [EventLine] { records(events).filter { !$0.isRoutine }.flatMap(lines) }

  /// Returns the completions for a partly typed command. A completion that names a message also describes its contents.
  package func suggestions(for line: String) -> [Suggestion] { suggestions(for: line, describing: Explainer(cluster).text) }
}

extension EventRecord {
  /// Whether the event was just a tick or a heartbeat.
  fileprivate var isRoutine: Bool {
    violations.isEmpty
      && facts.allSatisfy { fact in
        switch fact {
        case .ticked: true
        case .recorded(_, let recorded): recorded.isRoutine
        case .delivered(let item): item.isHeartbeat
        default: false
        }
      }
  }
}

extension ScenarioRunner {
  package init(explaining scenario: Scenario, file: String) {
    self.init(scenario: scenario, file: file) { events, run in run.lines(of: events).map { $0.plainText } }
  }
}
