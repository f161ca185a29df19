import Presentation
import Raft
import Runs
import Simulation
import TestSupport
import Testing

@Suite("Saving random runs of keys") struct RandomSavingTests {
  private static let steps: [String] = ["l", "7l", "}", "}}", "}}}", "L", ".", " ", " ", ":wait 35\n", ":settle\n"]
  private static let actions: [String] = [
    "p\n", "3p\n", "P", "K", "4x", "X", "3t", "o\n", "f", "C", "|\n", "c\n", ":isolate 2\n", ":slow 3\n",
  ]
  private static let travels: [String] = ["u", "5h", "{"]
  private static let byHand: [String] = ["3S", "dd", "DjD", "sjs", "rr", "++", "aj\n", "ak\n", ":deliver all to 4\n"]

  /// Returns the number of actions and runs of steps.
  private func pressKeys(seed: UInt64, handlesMessages: Bool, on driver: ScreenDriver) -> Int {
    let choices = Self.steps + Self.actions + Self.travels + (handlesMessages ? Self.byHand : [])
    var count = 0
    for ordinal in 0..<UInt64(16) {
      let keys = choices[Int(Randomness(seed: seed).draw(.action, subject: 3, ordinal: ordinal, below: UInt64(choices.count)))]
      let position = driver.application.run.position
      driver.type(keys)
      if keys == " " {
        driver.wait(1500)
        driver.type("l")
      }
      driver.press(.escape)
      if position != driver.application.run.position && !Self.travels.contains(keys) { count += 1 }
    }
    return count
  }

  private func facts(of run: Run) -> [[Fact]] { run.records(ofEventsAfter: 0).map { $0.facts } }

  @Test func theFileIsShortAndGivesTheSameEvents() throws {
    var lineCount = 0
    var partCount = 0
    for seed in Seeds.range(usual: 1000, sample: 6) {
      var settings = ClusterSettings(nodeCount: seed % 7 == 0 ? 7 : 5, seed: seed, fastPath: seed % 4 != 0)
      settings.hasSlowDisks = seed % 5 == 0
      let driver = ScreenDriver(ClusterScreen(run: Start(newCluster: settings).run))
      driver.application.isAnimationEnabled = false
      let handlesMessages = seed % 3 == 0
      let count = pressKeys(seed: seed, handlesMessages: handlesMessages, on: driver)
      driver.command("save a")
      var text = ""
      for case .save(_, let saved) in driver.effects() { text = saved }
      let opened = Start(scenario: try Scenario.parse(text, file: "a", rules: .current), file: "a")
      let hasSameEvents = facts(of: opened.run) == facts(of: driver.application.run)
      #expect(opened.problem == nil, "seed \(seed)")
      #expect(hasSameEvents, "seed \(seed):\n\(text)")
      #expect(opened.run.cursor == driver.application.cursor, "seed \(seed)")
      if handlesMessages { continue }
      lineCount += text.split(separator: "\n").count
      // The opening is a campaign and its steps.
      partCount += count + 2
    }
    #expect(lineCount <= 2 * partCount)
  }
}
