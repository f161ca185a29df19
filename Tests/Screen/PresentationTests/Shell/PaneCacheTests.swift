import Foundation
import Presentation
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

@Suite("The pane cache never changes what is drawn") struct PaneCacheTests {
  private static let sizes = [Size(width: 80, height: 24), Size(width: 120, height: 36), Size(width: 200, height: 60)]

  /// Two screens that get the same input. One uses its caches, and the other redraws everything.
  private struct Pair {
    var keeping: ClusterScreen
    var forgetting: ClusterScreen

    init(_ screen: ClusterScreen) {
      (keeping, forgetting) = (screen, screen)
      keeping.isAnimationEnabled = true
      forgetting.isAnimationEnabled = true
    }

    mutating func handle(_ key: KeyEvent) {
      _ = (keeping.takeEffects(), forgetting.takeEffects())
      keeping.handle(key)
      forgetting.handle(key)
    }

    /// Whether the two screens look the same after the given time has passed.
    mutating func isSame(after milliseconds: Int, size: Size) -> Bool {
      _ = keeping.elapse(milliseconds: milliseconds)
      _ = forgetting.elapse(milliseconds: milliseconds)
      forgetting.clearCaches()
      return keeping.frame(size: size, glyphs: .unicode) == forgetting.frame(size: size, glyphs: .unicode)
    }
  }

  /// Keys of every kind, weighted towards stepping and navigation.
  private static let keys: [KeyEvent] =
    Array("llllllhhjjjkkkLHgG[]  <>0123456789pPKxXtfzv+-bBMmou?iwW.TFAN").map(KeyEvent.character)
    + [.tab, .tab, .tab, .backTab, .enter, .enter, .enter, .escape, .escape, .escape, .escape, .up, .down, .left, .right]

  private func expectSame(_ screen: ClusterScreen, seed: UInt64, stepCount: Int) {
    var random = SeededKeys(seed: seed)
    var pair = Pair(screen)
    var size = Self.sizes[random.below(3)]
    var story: [KeyEvent] = []
    for _ in 0..<stepCount {
      if random.below(12) == 0 { size = Self.sizes[random.below(3)] }
      let point = Point(x: random.below(size.width), y: random.below(size.height))
      let key = random.below(8) == 0 ? .mouse(MouseEvent(.press(.left), at: point)) : Self.keys[random.below(Self.keys.count)]
      story.append(key)
      pair.handle(key)
      guard pair.isSame(after: [0, 40, 300][random.below(3)], size: size) else {
        Issue.record("seed \(seed), \(size): another picture after \(story)")
        return
      }
    }
  }

  private static let seedCount = Seeds.count(usual: 6, sample: 1)

  @Test("cached frames equal uncached ones for random keys, clicks, steps and sizes")
  func clusters() throws {
    for seed in 1...Self.seedCount { expectSame(try ScreenDriver(seed: seed).application, seed: seed, stepCount: 40) }
  }

  @Test("an animation redraws the board once, and moving the selection does not redraw the votes or events")
  func drawings() throws {
    let driver = try ScreenDriver()
    driver.application.isAnimationEnabled = true
    func drawings(_ apply: () -> Void) -> Int {
      let before = driver.application.drawingCount
      apply()
      _ = driver.picture(180, 50)
      return driver.application.drawingCount - before
    }
    driver.type("p")
    driver.press(.enter)
    _ = (driver.picture(180, 50), driver.picture(180, 50))
    #expect(drawings {} == 0)
    #expect(drawings { driver.type("j") } == 2)
    #expect(drawings { driver.type("l") } == 2)
    for count in [1, 0, 0] { #expect(drawings { _ = driver.application.elapse(milliseconds: 40) } == count) }
    #expect(drawings { _ = driver.application.elapse(milliseconds: 400) } == 4)
  }

  @Test("a summary of many requests is right after going back and after forking") func summary() throws {
    let driver = ScreenDriver.opening()
    driver.command("load 20")
    for keys in ["", "400h", "K", ":load 15\n", "u", "u", "G"] {
      driver.type(keys)
      let fresh = ScreenDriver(driver.application)
      fresh.application.clearCaches()
      #expect(driver.picture(80, 24) == fresh.picture(80, 24), "after \(keys)")
      #expect(driver.picture(80, 24).contains("requests"))
    }
  }

  @Test("cached frames equal uncached ones in a lesson") func lessons() throws {
    let driver = try ScreenDriver()
    driver.command("lesson leader-election")
    for seed in 1...max(Self.seedCount / 3, 1) { expectSame(driver.application, seed: seed, stepCount: 40) }
  }
}

/// A seeded random number generator.
private struct SeededKeys {
  private var state: UInt64

  init(seed: UInt64) { state = seed }

  mutating func below(_ bound: Int) -> Int {
    state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
    return Int(state >> 33) % bound
  }
}
