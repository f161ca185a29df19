import Presentation
import TerminalUI
import Testing

@Suite struct SavedRunOfferTests {
  @Test func theFirstScreenOffersTheSavedRun() {
    let driver = ScreenDriver.opening()
    driver.application.savedRun = "/talks/run.fastraft"
    driver.application.welcome()
    #expect(driver.picture(80, 24).contains("Reopen run.fastraft"))
    driver.press(.enter)
    #expect(driver.effects() == [.open(path: "/talks/run.fastraft")])
  }
}
