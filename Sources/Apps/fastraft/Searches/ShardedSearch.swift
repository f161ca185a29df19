import Dispatch
import Exploration
import Platform
import StateSearch

/// Runs this process's shards of a search, one per core.
struct ShardedSearch<Counterexample: Sendable> {
  private static var pauseMicroseconds: UInt32 { 50_000 }

  private let options: SearchOptions
  private let directory: SearchDirectory
  private var shards: [(shard: any SearchShard<Counterexample>, status: Result<ShardStatus, any Error>)]

  /// Opens the checkpoint directory and locks this process's shards.
  ///
  /// - Parameter title: Identifies the search. It must include every setting that affects which states are reached.
  init(in path: String, title: String, options: SearchOptions, shard: (ShardContext) -> any SearchShard<Counterexample>) throws {
    let directory = try SearchDirectory(path)
    self.options = options
    self.directory = directory
    // With `--time 0` this process only reports progress. It takes no locks, so that it can run alongside the workers.
    for part in options.shards where options.time != 0 { try directory.lock(part) }
    shards = options.shards.map {
      (shard(ShardContext($0, files: directory, title: "version \(programVersion), \(title)")), .success(.worked))
    }
  }

  /// Runs until the search ends or reaches a limit.
  mutating func run(statesMax: Int?, _ progress: ExploreProgress) throws -> (progress: SearchProgress, counterexample: Counterexample?) {
    var told: ShardStatus?
    do {
      while true {
        let report = try shards[0].shard.report()
        if told == .finished || options.isOverdue(progress) || report.progress.states >= statesMax ?? .max { return report }
        let status = try advance()
        if status == .worked || status != told { progress.show(report.progress, status) }
        if case .waiting = status { usleep(Self.pauseMicroseconds) }
        told = status
      }
    } catch let error as ShardError {
      throw Failure.unusable("\(directory.path)/\(error)")
    }
  }

  private mutating func advance() throws -> ShardStatus {
    shards.withUnsafeMutableBufferPointer { buffer in
      // Sharing the buffer between threads is safe, because each iteration accesses only its own element.
      nonisolated(unsafe) let shards = buffer
      DispatchQueue.concurrentPerform(iterations: shards.count) { core in shards[core].status = Result { try shards[core].shard.advance() }
      }
    }
    let statuses = try shards.map { try $0.status.get() }
    return statuses.contains(.worked) ? .worked : statuses[0]
  }
}
