import Raft
import Runs
import Simulation
import TerminalUI
import Testing

@testable import Presentation

@Suite("Replaying on the screen") struct ReplayScreenTests {
  private let driver: ScreenDriver = .opening()
  private var run: Run { driver.application.run }

  @Test func aReplaySaysWhatChangedAndIsUndone() {
    driver.type("p\n:settle\n:replay classic\n")
    driver.wait(1000)
    #expect(driver.words().contains("With classic, ‘x’ takes the classic track instead of committing fast."))
    driver.type("=")
    #expect(driver.words(120, 36).contains("cluster nodes=5 seed=1 classic"))
    driver.press(.escape)
    driver.type("u")
    #expect(run.branch == 0)
    #expect(run.settings.fastPath)
  }

  @Test func aBrokenRuleIsNamedInPlainWords() {
    driver.type("p\n:settle\n:replay break=M2\n")
    driver.wait(1000)
    #expect(driver.words().contains("If a simple majority"), "\(driver.words())")
  }

  @Test func aCommandOffersTheSettingThatItNeeds() {
    driver.type("p\n:settle\n:stall 3\n")
    #expect(driver.words().contains("Replay with slow-disks?"))
    #expect(run.branches.count == 1)
    driver.type("y")
    #expect(run.cluster.commits.records.last?.tag == "x")
    #expect(run.cluster.node(3)?.isDiskStalled == true)
    let stall = run.cursor
    driver.type("p\n}3x")
    #expect(run.record(of: run.cursor)?.facts.contains { if case .writesLost(3, _) = $0 { true } else { false } } == true)
    driver.type(":goto \(stall)\nu")
    #expect(run.settings.hasSlowDisks)
    #expect(run.cluster.node(3)?.isDiskStalled == false)
    driver.type("u")
    #expect(run.branch == 0)
  }

  @Test func theOfferRepeatsOnlyWhatCameBeforeTheCursor() {
    driver.type("p\n:settle\n4xu:stall 3\ny")
    #expect(run.cluster.node(3)?.isDiskStalled == true)
    #expect(run.cluster.node(4)?.isAlive == true)
  }
}
