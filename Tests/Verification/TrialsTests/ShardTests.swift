import Exploration
import Runs
import Simulation
import StateSearch
import Synchronization
import TestSupport
import Testing
import Trials

@Suite("Shards search one space together") struct ShardTests {
  /// In-memory files that can simulate killing the writer.
  private final class Files: SearchFiles {
    struct Killed: Error {}

    let contents = Mutex<[String: [UInt8]]>([:])
    let writesLeft = Atomic(Int.max)

    func read(_ name: String) -> [UInt8]? { contents.withLock { $0[name] } }
    func remove(_ name: String) { contents.withLock { $0[name] = nil } }
    func write(_ name: String, _ bytes: [UInt8]) throws {
      if writesLeft.subtract(1, ordering: .relaxed).oldValue == 0 { throw Killed() }
      contents.withLock { $0[name] = bytes }
    }
  }

  private let files = Files()
  private let bounds = ExplorationBounds(userIndexMax: 2, indexMax: 3, termMax: 2, crashesMax: 1, compactionsMax: 0)

  private func place(_ number: Int, of count: Int, title: String = "a test") throws -> ShardContext {
    ShardContext(try #require(Shard(number: number, count: count)), files: files, title: title, statesPerPiece: 100)
  }

  /// Runs the shards round-robin, each until it blocks, and restarts any that is killed.
  private func search<Found>(
    count: Int, writesPerLife: Int = .max, _ make: (ShardContext) -> any SearchShard<Found>
  ) throws -> (progress: SearchProgress, counterexample: Found?) {
    var shards = try (1...count).map { make(try place($0, of: count)) }
    files.writesLeft.store(writesPerLife, ordering: .relaxed)
    for turn in 0..<1_000 {
      do {
        while try shards[turn % count].advance() == .worked {}
        if try shards[turn % count].advance() == .finished { break }
      } catch is Files.Killed {
        shards[turn % count] = make(try place(turn % count + 1, of: count))
        files.writesLeft.store(writesPerLife, ordering: .relaxed)
      }
    }
    return try shards[0].report()
  }

  @Test(
    "They visit the same states as an in-memory search, however often they are killed", .fullRunOnly,
    arguments: [(2, 17), (1, Int.max), (3, .max)])
  func sameStates(count: Int, writesPerLife: Int) throws {
    var explorer = Explorer(bounds: bounds)
    let shared = try search(count: count, writesPerLife: writesPerLife, explorer.shard)
    explorer.explore(states: .max)
    #expect(shared.progress == explorer.report.progress)
    #expect(shared.progress.isExhausted && shared.progress.states > 1_000)
    #expect(files.contents.withLock { $0.keys.allSatisfy { $0.hasPrefix("hashes") || $0.hasPrefix("shard") } })
  }

  @Test(
    "They find the same counterexample",
    arguments: Sample.take(1, of: [("M9", Granularity.macroSteps), ("M10", .macroSteps), ("M12", .singleMessages)]))
  func sameCounterexample(name: String, granularity: Granularity) throws {
    var bounds = bounds
    if granularity == .singleMessages { bounds.crashesMax = 0 }
    var explorer = Explorer(bounds: bounds, mutants: [try #require(Mutant.named(name))], granularity: granularity)
    let shared = try search(count: 3, explorer.shard)
    explorer.explore(states: .max)
    #expect(shared.counterexample != nil && shared.counterexample == explorer.report.counterexample)
    #expect(!shared.progress.isExhausted)
  }

  @Test("They also run onward searches, up to a step limit") func onward() throws {
    var run = Run(settings: ClusterSettings(nodeCount: 3))
    for line in ["campaign 1", "settle"] { try run.perform(line: line) }
    var bounds = OnwardBounds()
    (bounds.stepsMax, bounds.ticksMax) = (3, 1)
    var whole = OnwardSearch(from: run, bounds: bounds, coreCount: 2)
    let shared = try search(count: 2, whole.shard)
    while whole.search(transitions: 1_000) {}
    #expect(shared.progress == whole.report.progress && shared.progress.statesCut > 0)
  }

  @Test("A waiting shard reports which shards it waits for, and gives no verdict") func waiting() throws {
    var shard = Explorer(bounds: bounds).shard(try place(2, of: 3))
    while try shard.advance() == .worked {}
    #expect(try shard.advance() == .waiting(for: [1, 3]))
    #expect(try !shard.report().progress.isExhausted)
  }

  @Test("Corrupt, missing or foreign files are rejected by name") func refusals() throws {
    var first = Explorer(bounds: bounds).shard(try place(1, of: 1))
    for _ in 1...3 { _ = try first.advance() }
    func problem(_ place: ShardContext, nodeCount: Int = 3) -> String {
      var shard = Explorer(bounds: ExplorationBounds(nodeCount: nodeCount)).shard(place)
      return #expect(throws: ShardError.self) { for _ in 1...2 { _ = try shard.advance() } }?.description ?? ""
    }
    #expect(problem(try place(2, of: 2)).hasPrefix("shard-1: belongs to another search (a test, shards 1)"))
    #expect(problem(try place(1, of: 1), nodeCount: 4).hasPrefix("states-1.1.0: produces different states in this build"))
    files.contents.withLock { $0["states-1.1.0"]?[3] ^= 1 }
    #expect(problem(try place(1, of: 1)).hasPrefix("states-1.1.0: is damaged"))
    files.remove("hashes-1.0.0")
    #expect(problem(try place(1, of: 1)).hasPrefix("hashes-1.0.0: is missing"))
  }
}
