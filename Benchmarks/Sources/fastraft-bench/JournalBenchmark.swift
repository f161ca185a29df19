import ArgumentParser
import Simulation

/// `fastraft-bench journal`: measures the cost of seeking within a long run.
struct JournalBenchmark: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "journal",
    abstract: "Measure the time and memory needed to seek within a long run, and check the resulting states.",
    discussion: """
      Uses one run with many events and short logs, and one with long logs. Each random jump must reproduce the original state, and \
      branching in the middle must leave the original branch unchanged. The limits: a jump takes at most 50 ms of CPU time per 100,000 \
      events, and the journal and its checkpoints use at most 1,000 bytes per event on average.
      """)

  @Option(name: .long, help: "How many events the run has.")
  var events = 100_000

  @Option(name: .long, help: "The number of log entries in the run with long logs.")
  var entries = 10_000

  @Option(name: .long, help: "How many random jumps are made in each run.")
  var jumps = 1000

  /// The time limit for a seek, per 100,000 events. The limit grows with the run, because longer runs have checkpoints further apart.
  private static let millisecondsMax = 50.0
  private static let bytesMax = 1000.0

  func run() throws {
    var holds = true
    let cases = [
      JournalCase(name: "short logs", eventCount: events, entryCount: 500),
      JournalCase(name: "long logs", eventCount: events, entryCount: entries),
    ]
    for journal in cases { holds = try measure(journal) && holds }
    if !holds { throw ExitCode(1) }
  }

  private func measure(_ fresh: JournalCase) throws -> Bool {
    var journal = fresh
    try journal.play(jumpCount: jumps)
    let count = journal.run.eventCount
    print("\n\(journal.name): \(count) events, logs of \(journal.logLength) entries")
    journal.jump(count: jumps)
    let replay = journal.forwardMicroseconds * Double(count) / 1000
    let longest = journal.jumps.maximum
    print(
      "  an event forward \(format(journal.forwardMicroseconds, 0)) µs, a replay of all \(format(replay, 0, digits: 0)) ms; "
        + "a jump ms median \(format(journal.jumps.median, 0, digits: 2)), p99 \(format(journal.jumps.percentile(99), 0, digits: 2)); "
        + "the longest is 1/\(format(replay / max(longest, 0.001), 0, digits: 0)) of the replay")
    let changed = journal.branch()
    let memory = journal.measureMemory()
    print("  one state \(memory.stateBytes) bytes; journal and checkpoints \(memory.journalBytes) bytes")
    return [
      verdict("the longest jump", longest, Self.millisecondsMax * max(1, Double(count) / 100_000), "ms"),
      verdict("memory an event", Double(memory.journalBytes) / Double(count), Self.bytesMax, "bytes"),
      verdict("jumps that produced a different state", Double(journal.wrongCount), 0, ""),
      verdict("changes to the original branch after a fork", Double(changed), 0, ""),
    ].allSatisfy { $0 }
  }
}
