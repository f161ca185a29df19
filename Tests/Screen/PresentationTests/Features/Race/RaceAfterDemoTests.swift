import Presentation
import Runs
import TestSupport
import Testing

@Suite("A live demo ends well") struct RaceAfterDemoTests {
  private static let modes: [String] = ["fast", "tuned", "direct", "recommended"]
  private static let demos: [String] = [
    "fp\n}}}}fp\n}}}", "1p\n}}}f1p\n}}}", "3p\n}}}f2p\n}}}}f3p\n}}}", "fp\n}}}}", "p\n}}}f", "ffp\n}}}}}p\n}}}}}",
    "p\n}}}fp\n}}}}1p\n}}}",
  ]

  private func presenting(_ cluster: String) throws -> ScreenDriver {
    let driver = ScreenDriver(ClusterScreen(run: Start(newCluster: try ScenarioSettings.parse("cluster " + cluster, rules: .current)).run))
    driver.application.present(true)
    return driver
  }

  private func expectNoComplaint(_ driver: ScreenDriver, _ demo: String) {
    let picture = driver.picture(160, 60)
    #expect(picture.contains("Classic Raft"))
    #expect(!picture.contains("our run differed") && !picture.contains("a race cannot repeat"), "\(demo)\n\(picture.suffix(2600))")
  }

  @Test(arguments: modes, [3, 5, 7]) func theReadmesDemo(mode: String, nodeCount: Int) throws {
    let driver = try presenting("nodes=\(nodeCount) \(mode)")
    driver.type("p\n}}}fp\n}}}}")
    for key in ["F", "r", "r"] {
      driver.type(key)
      expectNoComplaint(driver, key)
      #expect(
        driver.picture(160, 60).contains(
          /Over 2 requests, (Fast Raft wins|(your|the recommended) settings win)/) && !driver.shows("slower"))
    }
  }

  @Test func loneRequestsOnEitherTrackAreRepeatedAlike() throws {
    for seed in Seeds.chosen(usual: 84, sample: [1, 2, 3, 4]) {
      let nodeCount = [3, 5, 7][Int(seed % 3)]
      let cluster = "nodes=\(nodeCount) seed=\(seed) \(Self.modes[Int(seed % 4)])"
      let keys = Self.demos[Int(seed) % Self.demos.count]
      let driver = try presenting(cluster)
      driver.type(keys + "F")
      expectNoComplaint(driver, "\(cluster): \(keys.debugDescription)")
    }
  }

  @Test func afterACollisionANodeSaysWhyItAvoidsTheFastTrack() throws {
    let driver = try presenting("recommended")
    driver.application.present(false)
    driver.type("P")
    driver.command("settle")
    for (node, reason) in [
      (2, "contention"), (2, "counted the votes"), (3, "contention"), (3, "contention"), (3, "counted the votes"),
    ] {
      driver.type("\(node)p\n")
      driver.command("settle")
      let rows = driver.picture(160, 60).split(separator: "\n")
      let first = try #require(rows.lastIndex { $0.contains(/\d ms +[a-zA-Z]/) })
      let latest = rows[first...].prefix(2).joined(separator: "\n")
      #expect(latest.contains(reason), "\(latest)")
    }
  }
}
