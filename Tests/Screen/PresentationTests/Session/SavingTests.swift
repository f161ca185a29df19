import Presentation
import Runs
import TerminalUI
import Testing

@Suite("Saving and exporting") struct SavingTests {
  private func savedFile(_ driver: ScreenDriver) -> (path: String, text: String)? {
    for case .save(let path, let text) in driver.effects() { return (path, text) }
    return nil
  }

  @Test(arguments: [(":save\n", "run.fastraft"), ("emermaid\n", "run.mmd"), (":export jsonl\n", "run.jsonl")])
  func aNameIsSuggested(keys: String, name: String) {
    let driver = ScreenDriver.opening()
    driver.type(keys)
    #expect(driver.picture(80, 24).contains(name))
    driver.press(.enter)
    #expect(savedFile(driver)?.path == name)
  }

  @Test(arguments: [":save ", ":save\n", "ehtml ", "ehtml\n"]) func thePromptStaysAfterAnError(keys: String) {
    let driver = ScreenDriver.opening()
    driver.type(keys + "nowhere/a\n")
    #expect(savedFile(driver)?.path == "nowhere/a")
    driver.application.report(problem: "nowhere/a: no such directory")
    #expect(driver.picture(80, 24).contains("no such directory"))
    driver.type("b\n")
    #expect(savedFile(driver)?.path == "nowhere/ab")
    driver.application.report("Saved nowhere/ab")
    driver.application.report(problem: "another problem")
    #expect(driver.application.topOverlayName == nil)
  }

  @Test(arguments: ["", "g", "hhh"]) func aSavedRunReopensWhereItWasSaved(travel: String) throws {
    let driver = ScreenDriver.opening()
    driver.type("p\n}K}}}" + travel + ":save\n\n")
    let file = try #require(savedFile(driver))
    let run = driver.application.run
    let start = Start(scenario: try Scenario.parse(file.text, file: file.path, rules: .current), file: file.path)
    #expect(start.title == file.path)
    #expect(start.run.stateDigest() == run.stateDigest())
    #expect(start.run.eventCount == run.eventCount)
    let later = ScreenDriver.opening()
    try later.application.load(scenario: file.text, from: file.path)
    #expect(later.application.run.stateDigest() == run.stateDigest())
  }

  @Test(arguments: ["", "p\n}}", "v", "g", "p\nhK\t", "FL", ":open fast-raft-in-ten-minutes\nK", ":lesson reads\n"])
  func aPictureHasNoErrorAndNoKeys(keys: String) throws {
    let driver = ScreenDriver.opening()
    driver.type(keys)
    driver.application.report(problem: "an earlier error")
    for size in [Size(width: 80, height: 24), Size(width: 160, height: 48)] {
      #expect(driver.picture(size.width, size.height).contains("an earlier error"))
      let picture = driver.application.picture(.text, of: nil, size: size, glyphs: .unicode, theme: Theme(name: "dark"))
      let text = try #require(picture)
      #expect(text.contains("S1"))
      for hint in ["an earlier error", "Press ", "? help", "Tab", "Enter", "Page Down", "Space"] {
        #expect(!text.contains(hint), "\(text)")
      }
    }
  }
}
