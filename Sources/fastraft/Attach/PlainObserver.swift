import Platform
import RaftExplanation
import RaftSession
import RaftSimulation

/// `fastraft attach --plain`: what happens in a cluster that runs, line by line.
struct PlainObserver {
  let names: MessageNames

  /// Prints what has happened, and then whatever happens, until the program is ended.
  func watch(_ feed: consuming LiveFeed) throws {
    var feed = feed
    var run = try feed.begin()
    var printedCount = 0
    while true {
      for event in try feed.events() { run.follow(event) }
      if run.eventCount > printedCount { try printLines(of: printedCount + 1...run.eventCount, in: run) }
      printedCount = run.eventCount
      if !feed.isBehind { usleep(20_000) }
    }
  }

  private func printLines(of events: ClosedRange<Int>, in run: Run) throws {
    for line in names.render({ run.newsLines(of: events) }) {
      try Output.line("\(line.label)  \(line.node.map { nodeName($0) + " " } ?? "")\(line.text)")
    }
  }
}
