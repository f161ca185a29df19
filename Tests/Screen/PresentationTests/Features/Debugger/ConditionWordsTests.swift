import Runs
import Testing

@testable import Presentation

@Suite("Completing conditions") struct ConditionWordsTests {
  private let driver: ScreenDriver = .opening()

  private func nextWords(_ text: String) -> [String] {
    Palette().completions(of: text, in: driver.application.session.source).map { String($0.text.split(separator: " ").last ?? "") }
  }

  @Test(
    arguments: ["play until", "play 50 until", "shrink", "watch", "find"],
    ["", "tr", "not ", "lost ", "lost x at ", "role 2 ", "violation "])
  func everyCommandOffersTheWordsOfExpect(command: String, condition: String) {
    driver.type("p\n")
    #expect(!nextWords("expect \(condition)").isEmpty)
    #expect(nextWords("\(command) \(condition)") == nextWords("expect \(condition)"))
  }

  @Test(arguments: [
    ("play ", ["1", "10", "until"]), ("play 5 ", ["until"]), ("play until tr", ["truncated"]), ("expect lost ", ["x", "y", "at"]),
    ("expect committed 2 x ", ["at", "fast", "classic"]), ("expect fast-track ", ["open", "closed"]), ("expect lost x at 2 ", []),
    ("expect elected ", ["1", "2", "3", "4", "5", "leader"]), ("expect nonsense ", []),
  ])
  func theWordsFollowTheForm(text: String, words: [String]) {
    driver.type("p\n")
    #expect(nextWords(text) == words)
  }
}
