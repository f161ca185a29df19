import ArgumentParser
import Exploration
import Platform
import StateSearch
import Trials

/// The options that all searches share.
struct SearchOptions: ParsableArguments {
  @Option(
    name: .long, help: ArgumentHelp("The number of cores to use. This does not affect the result. (default: all)", valueName: "count"))
  var jobs: Int?

  @Option(name: .long, help: ArgumentHelp("Stop after this many seconds.", valueName: "seconds"))
  var time: Int?

  @Option(
    name: .long,
    help: ArgumentHelp(
      "Store the search's states in this directory instead of in memory. Rerun the same command to resume an interrupted search.",
      valueName: "directory"),
    completion: .directory)
  var checkpoints: String?

  @Option(
    name: .long,
    help: ArgumentHelp(
      """
      Split the search into n shards, and run shard i on one core. All shards must share the --checkpoints directory, and each prints the \
      combined result.
      """,
      valueName: "i/n"))
  var shard: String?

  @Flag(name: .long, help: "If the search finds a counterexample, open it on the screen at the event that violates safety.")
  var open = false

  @Flag(name: .shortAndLong, help: "Print the result only.")
  var quiet = false

  private static let countMax = 1024

  func validate() throws {
    if let jobs, jobs < 1 { throw ValidationError("--jobs \(jobs): expected a number of at least 1") }
    guard let shard else { return }
    guard let part = Shard(shard), part.count <= Self.countMax else {
      throw ValidationError("--shard \(shard): expected a shard such as 2/8, out of at most \(Self.countMax)")
    }
    if checkpoints == nil { throw ValidationError("--shard requires --checkpoints, with a directory that all shards share") }
    if jobs ?? 1 > 1 { throw ValidationError("--shard: each shard uses one core; run more shards instead of using --jobs") }
  }

  /// The number of cores to use. It affects the running time but not the result.
  var coreCount: Int { min(jobs ?? ProcessInfo.processInfo.activeProcessorCount, Self.countMax) }

  /// The shards that this process runs.
  var shards: [Shard] { shard.flatMap(Shard.init).map { [$0] } ?? (1...coreCount).compactMap { Shard(number: $0, count: coreCount) } }

  func isOverdue(_ progress: ExploreProgress) -> Bool { time.map { progress.seconds >= Double($0) } ?? false }
}
