import RaftSession
import RaftSimulation

extension Run {
  /// The lines of an event of the current branch: the input, then what it set off.
  public func lines(of event: Int) -> [EventLine] {
    record(of: event).map { Explainer(cluster).lines(of: $0) } ?? []
  }

  /// The lines of some events of the current branch, in order. Old events are computed again once for all of them, not one by one.
  public func lines(of events: ClosedRange<Int>) -> [EventLine] {
    let range = max(events.lowerBound, 1)...max(min(events.upperBound, eventCount), 1)
    return records(range).flatMap(Explainer(cluster).lines)
  }

  /// The last lines up to an event, at most so many; the newest is the last.
  public func lines(endingAt event: Int, countMax: Int) -> [EventLine] {
    let explainer = Explainer(cluster)
    var lines: [EventLine] = []
    var number = min(event, eventCount)
    while number > 0 && lines.count < countMax {
      let batch = latestRecords(endingAt: number, countMax: countMax)
      lines = batch.flatMap(explainer.lines) + lines
      number -= max(batch.count, 1)
    }
    return Array(lines.suffix(countMax))
  }
}

extension Run {
  /// The lines of some events of the current branch without those that only keep a cluster going: clocks and heartbeats.
  package func newsLines(of events: ClosedRange<Int>) -> [EventLine] {
    records(events).filter { !$0.isRoutine }.flatMap(Explainer(cluster).lines)
  }
}

extension EventRecord {
  /// Whether nothing happened but that a clock went on or a heartbeat arrived.
  fileprivate var isRoutine: Bool {
    violations.isEmpty
      && facts.allSatisfy { fact in
        switch fact {
        case .ticked: true
        case .recorded(_, let said): said.isRoutine
        case .delivered(let item): item.isHeartbeat
        default: false
        }
      }
  }
}
