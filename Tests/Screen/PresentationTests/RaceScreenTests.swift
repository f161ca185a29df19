import Presentation
import RaftSession
import Testing

@Suite("The race's bars") struct RaceScreenTests {
  @Test("A bar ends at the answer and marks the leader's commit, with and without direct commits") func direct() {
    let driver = ScreenDriver.opening()
    driver.type("FL")
    #expect(driver.picture(120, 36).contains(/fast +1 +2 +▲ *3 answered/) && driver.picture(120, 36).contains(/3 +▲ *4 answered/))
    driver.type("D")
    #expect(driver.picture(120, 36).contains(/fast +1 +2 answered *▲/) && driver.shows("fast 2, classic 4"))
    #expect(driver.picture(80, 24).contains("D direct: on"))
  }

  @Test("Sites are named, and short times have decimals") func sites() throws {
    let settings = try ScenarioSettings.parse(#"cluster nodes=3 direct jitter=0 sites="Ash","Bay 2","Cay" round-trips=600,900,900"#)
    let driver = ScreenDriver(ClusterScreen(run: Start(newCluster: settings).run))
    #expect(["Ash", "Bay 2", "Cay"].allSatisfy(driver.shows))
    driver.type("FL")
    #expect(driver.picture(80, 24).contains(/Bay 2 +classic.*1\.20 ms/) && driver.shows("FAST by 0.60 ms"))
  }
}
