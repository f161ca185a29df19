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

  @Test func theClientOfAnOverwrittenWriteGetsNoAnswer() throws {
    let page = try PageDriver(link: "lesson/raft-in-ten-minutes/19")
    let clients = page.objects("nodes", of: "cluster").compactMap { $0["client"] as? [String: Any] }
    #expect(clients.map { "\($0["text"] ?? ""), \($0["state"] ?? "")" } == ["client: x=2, no answer"])
  }

  @Test(arguments: [("useFastTrack", "leader-approved"), ("useClassicTrack", "not known to be committed")])
  func theLegendUsesTheWordsOfTheChosenTrack(control: String, meaning: String) throws {
    let page = try PageDriver(link: "")
    try page.send("control", control)
    try page.send("type", ":propose 1 x")
    try page.press("Enter")
    let cells = page.objects("rows", of: "logs").flatMap { $0["cells"] as? [[String: Any]] ?? [] }
    #expect(Set(cells.compactMap { $0["meaning"] as? String }).subtracting(["", "committed"]) == [meaning])
  }

  @Test func aNewClusterIsAFormOfButtons() throws {
    let page = try PageDriver(link: "", columns: 46, rows: 24)
    try page.send("type", ":new")
    try page.press("Enter")
    var options: [[Any]] { (page.dialog["lines"] as? [[String: Any]] ?? []).flatMap { $0["options"] as? [[Any]] ?? [] } }
    for label in ["3", "Classic Raft"] { try page.send("pick", "\(try #require(options.first { "\($0[1])" == label })[0])") }
    #expect(options.filter { "\($0[2])" == "1" }.map { "\($0[1])" } == ["3", "Classic Raft"])
    #expect(!page.sheetText.contains("arrow keys"))
    let buttons = try #require(page.dialog["buttons"] as? [[Any]])
    #expect(buttons.map { "\($0[1])" } == ["Cancel", "Start"])
    try page.send("pick", "\(buttons[1][0])")
    #expect(page.objects("nodes", of: "cluster").count == 3)
  }
}
