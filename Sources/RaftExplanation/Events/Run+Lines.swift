import RaftSession
import RaftSimulation

extension Run {
  /// The lines of an event on the current branch: the input, then its effects.
  public func lines(of event: Int) -> [EventLine] { record(of: event).map(lines) ?? [] }

  /// The lines of a range of events, in order. Old events are replayed once for the whole range.
  public func lines(of events: ClosedRange<Int>) -> [EventLine] {
    let range = max(events.lowerBound, 1)...max(min(events.upperBound, eventCount), 1)
    return records(range).flatMap(lines)
  }

  /// The last `countMax` lines up to an event, oldest first.
  public func lines(endingAt event: Int, countMax: Int) -> [EventLine] {
    var lines: [EventLine] = []
    var number = min(event, eventCount)
    while number > 0 && lines.count < countMax {
      let batch = latestRecords(endingAt: number, countMax: countMax)
      lines = batch.flatMap(self.lines) + lines
      number -= max(batch.count, 1)
    }
    return Array(lines.suffix(countMax))
  }

  /// The lines of a range of events, without plain ticks and heartbeats.
  package func newsLines(of events: ClosedRange<Int>) -> [EventLine] { records(events).filter { !$0.isRoutine }.flatMap(lines) }

  /// Completions for a command line, with messages described by their contents.
  public func suggestions(for line: String) -> [Suggestion] { suggestions(for: line, describing: Explainer(cluster).text) }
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
  public init(explaining scenario: Scenario, file: String) {
    self.init(scenario: scenario, file: file) { events, run in run.lines(of: events).map(\.plainText) }
  }
}
