import Testing

@Suite("A learner's questions") struct LearnerTests {
  @Test(arguments: [
    (3, "follower: A node"), (6, "heartbeat: A message"), (10, "commits ‘x=1’"), (14, "refuses"), (17, "‘x=2’"), (18, "commits ‘x=3’"),
  ])
  func whyExplainsThePage(number: Int, words: String) throws {
    let page = try PageDriver(link: "lesson/raft-in-ten-minutes/\(number)")
    try page.tap("Why")
    #expect(page.sheetText.contains(words))
    #expect(!page.sheetText.contains("commits the no-op"))
  }

  @Test func whyClosesByItsButtonOrByReadingOn() throws {
    let page = try PageDriver(link: "lesson/raft-in-ten-minutes/10")
    try page.tap("Why")
    try page.send("pick", "beside")
    #expect(page.sheetText.isEmpty)
    try page.tap("Why", "Continue")
    #expect(page.card["pageNumber"] as? Int == 11)
  }

  @Test func whyCallsAMessageWhatItsArrowDoes() throws {
    let page = try PageDriver(link: "lesson/raft-in-ten-minutes/4")
    #expect(page.objects("arrows", of: "cluster").first?["texts"] as? [String] == ["RequestVote"])
    try page.send("page", "9")
    #expect((page.objects("arrows", of: "cluster").first?["texts"] as? [String])?.first == "ack")
    try page.tap("Continue", "Why")
    #expect(page.sheetText.contains("ack #"))
    #expect(!page.sheetText.contains("AppendEntriesReply"))
  }

  @Test(arguments: [("split brain", "stale leaders"), ("What is split-brain?", "stale leaders"), ("failover", "election")])
  func searchKnowsLearnersWords(text: String, lesson: String) throws {
    let page = try PageDriver(link: "")
    try page.send("action", "gallery")
    for typed in ["zz", text] { try page.send("search", typed) }
    #expect(page.listed.dropFirst().first?.contains(lesson) == true, "\(page.listed)")
  }
}
