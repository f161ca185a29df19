import Raft
import RandomSchedules
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

@testable import Presentation

@Suite("The overview's smaller view model") struct OverviewTests {
  private static let size = Size(width: 80, height: 24)

  @Test("It draws the same screen as the complete one, on random runs") func frames() throws {
    for seed in Seeds.range(usual: 6, sample: 1) {
      var options: OptionalSettings = []
      let bits = (seed &* 0x9E37_79B9_7F4A_7C15) >> 40
      for (position, setting) in OptionalSetting.allCases.enumerated() { options[setting] = bits >> position & 1 == 1 }
      var schedule = RandomSchedule(seed: seed, fastPath: seed % 5 != 0, options: options)
      schedule.run(eventCount: 300)
      var run = Run(settings: schedule.cluster.settings)
      var cache = FrameCache()
      for input in schedule.inputs {
        _ = run.apply(input)
        if run.cursor % Sample.size(40, full: 10) == 0 { try requireSameFrames(of: run, cache: &cache) }
      }
    }
  }

  @Test("It does so in a calm run, whose older exchanges it leaves out") func calmFrames() throws {
    var run = Start(newCluster: ClusterSettings(nodeCount: 5, seed: 4, fastPath: true)).run
    try run.perform(line: "load 10")
    var cache = FrameCache()
    for event in stride(from: 200, to: 300, by: 7) {
      run.seek(to: event)
      try requireSameFrames(of: run, cache: &cache)
    }
  }

  private func requireSameFrames(of run: Run, cache: inout FrameCache) throws {
    var screen = ClusterScreen(run: run)
    screen.cache = cache
    let overview = screen.frame(size: Self.size, glyphs: .unicode)
    cache = screen.cache
    var key = try #require(screen.cache.viewModel?.key)
    try #require(key.overviewWidth != nil)
    key.overviewWidth = nil
    screen.cache.viewModel = CachedViewModel(screen.session.source, key)
    let complete = screen.frame(size: Self.size, glyphs: .unicode)
    try #require(screen.cache.viewModel?.key == key)
    try #require(overview.picture() == complete.picture(), "seed \(run.settings.seed), event \(run.cursor)")
  }

  @Test("Keys that are typed ahead of the next frame still find the messages") func typedAhead() throws {
    let driver = try ScreenDriver()
    driver.type("p\n")
    _ = driver.picture(80, 24)
    let count = driver.application.run.messagesInFlight.count
    driver.press(.tab)
    driver.type("d")
    #expect(driver.application.run.messagesInFlight.count == count - 1)
  }
}
