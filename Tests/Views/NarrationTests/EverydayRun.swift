import ClusterViewBuilder
import Narration
import Runs
import Simulation

/// Does at random what the everyday keys do. Most seeds begin with a split brain, two leaders or a removed node.
struct EverydayRun {
  private static let clusters: [String] = [
    "nodes=5 fast", "nodes=5 classic", "nodes=5 fast slow-disks", "nodes=5 recommended", "nodes=3 fast",
  ]
  private static let openings: [[String]] = [
    [],
    ["partition 1 2 | 3 4 5", "propose 1 x", "propose 3 y", "propose 2 z"],
    ["isolate 1", "propose 1 x", "campaign 3", "step 14", "propose 2 y"],
    ["isolate 3", "remove 3", "step 30", "propose 3 x", "heal"],
  ]

  private(set) var run: Run
  private var state: UInt64

  init(seed: UInt64, cluster: String? = nil) throws {
    state = seed &* 0x9E37_79B9_7F4A_7C15
    run = try Run("seed=\(seed) drop-when-down " + (cluster ?? Self.clusters[Int(seed % 5)]), "")
    for line in Self.openings[Int(seed % 4)] { perform(line) }
  }

  private mutating func draw(below count: Int) -> Int {
    state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
    return Int(state >> 33) % count
  }

  /// A key can be refused, as when its node is down.
  mutating func perform(_ line: String) { _ = try? run.perform(line: line) }

  /// The usual demo: one or two proposals, and a crash on their way.
  mutating func proposeAndCrash() {
    for _ in 0...draw(below: 2) { perform("propose \(1 + draw(below: run.settings.nodeCount)) v\(run.requestCount)") }
    for _ in 0..<draw(below: 16) { perform("step") }
    perform(draw(below: 3) > 0 ? "crash leader" : "crash \(1 + draw(below: run.settings.nodeCount))")
  }

  mutating func pressKey() {
    let node = 1 + draw(below: run.settings.nodeCount)
    let faults = [
      "crash leader", "crash \(node)", "restart all", "campaign \(node)", "partition 1 2 | 3 4 5", "isolate \(node)", "heal",
      "remove \(node)", "slow \(node)",
    ]
    switch draw(below: 16) {
    case 0..<3: perform("propose \(node) v\(run.requestCount)")
    case 3: perform("read \(node) k\(run.requestCount)")
    case 4..<7: perform(faults[draw(below: faults.count)])
    case 7..<9: perform("play 40")
    case 9: perform("step")
    default: _ = run.simulateWave()
    }
  }
}
