import Testing

@Suite("Exercises on the web page") struct WebExerciseTests {
  @Test("Buttons solve an exercise, and a reload keeps the attempt") func solving() throws {
    let page = try PageDriver()
    try page.send("paste", "https://example.org/fastraft.html#lesson/elect-a-leader")
    try page.tap("Hint", "Begin again")
    try page.send("pick", "node 3")
    try page.choose("Start an election")
    try page.tap("Step")
    let reloaded = try page.reloaded()
    for _ in 0..<7 where reloaded.labels.contains("Step") { try reloaded.tap("Step") }
    #expect(reloaded.spoken.contains("Solved"))
    #expect(try reloaded.reloaded().labels.contains("Copy the token"))
  }
}
