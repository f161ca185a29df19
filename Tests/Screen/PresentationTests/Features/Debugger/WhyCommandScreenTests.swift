import Testing

@testable import Presentation

@Suite(":why") struct WhyCommandScreenTests {
  @Test(arguments: [
    ("why", "‘mine’ is waiting"), ("why mine", "‘mine’ is waiting"), ("why kept", "‘kept’ is answered"),
    ("why S3", "S3 is not the leader"),
    ("why index 3", "commit 3"), ("why nothing", "no event or request named"),
  ])
  func takesAnySubject(line: String, answer: String) {
    let driver = ScreenDriver.opening()
    for line in ["isolate 2", "propose 2 mine", "propose 1 kept", "wait 100ms", line] { driver.command(line) }
    #expect(driver.shows(answer))
  }
}
