import Explanations
import Platform
import Runs
import Simulation

/// `fastraft attach --plain`: prints the events of a running cluster, one per line.
struct PlainObserver {
  /// The size limit of the event history. Printed events are kept only because they are needed to describe later events.
  private static let historyByteCountMax: Int = 32 << 20

  let names: MessageNames

  /// Prints the cluster's events as they arrive, until the program is interrupted.
  func watch(_ feed: consuming LiveFeed) throws {
    var feed: LiveFeed = feed
    var run: Run = try feed.begin()
    var history = LiveHistory(byteCountMax: Self.historyByteCountMax)
    var printedCount: Int = 0
    var discardedCount: Int = 0
    while true {
      for step in try feed.events() {
        history.follow(step, in: &run)
        guard history.isFull else { continue }
        try printEvents(after: printedCount, in: run, offset: discardedCount)
        discardedCount += run.eventCount
        history.discardOldEvents(of: &run)
        discardedCount -= run.eventCount
        printedCount = run.eventCount
      }
      try printEvents(after: printedCount, in: run, offset: discardedCount)
      printedCount = run.eventCount
      if !feed.isBehind { usleep(20_000) }
    }
  }

  /// Prints the events after `event`. Adds `offset` to each event number, so that numbering continues after old events are discarded.
  private func printEvents(after event: Int, in run: Run, offset: Int) throws {
    guard event < run.eventCount else { return }
    for var line in run.using(names).notableLines(of: event + 1...run.eventCount) {
      line.event += offset
      try Output.line("\(line.label)  \(line.node.map { nodeName($0) + " " } ?? "")\(line.text)")
    }
  }
}
