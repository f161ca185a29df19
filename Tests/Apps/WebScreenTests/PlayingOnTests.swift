import TestSupport
import Testing

@Suite("Actions on a stage play on, and can be taken back") struct PlayingOnTests {
  private static let lastPage: String = "lesson/raft-in-ten-minutes/20"

  @Test func aProposalEndsWithItsCommit() throws {
    let page = try PageDriver(link: "")
    try page.watch("Propose")
    #expect(page.outcomes == ["FAST"])
    #expect(page.lead.contains("commits ‘x’"))
  }

  @Test(arguments: Sample.take(1, of: ["Collide", "Crash leader", "Partition"]), [true, false])
  func aClientIsAnsweredAfter(action: String, isPatient: Bool) throws {
    let page = try PageDriver(link: "")
    try page.tap(action)
    // A client that writes to a stale leader rightly gets no answer.
    if isPatient || action == "Partition" { try page.waitForRest() }
    try page.watch("Propose")
    #expect(["FAST", "classic", "fell back"].contains(page.outcomes.last ?? ""), "\(page.outcomes)")
  }

  @Test(arguments: Sample.take(1, of: [true, false])) func theLastPageSurvivesTwoCrashes(isPatient: Bool) throws {
    let page = try PageDriver(link: Self.lastPage)
    for value in ["x=4", "x=5"] {
      try page.tap("Crash the leader")
      if isPatient { try page.waitForRest() }
      #expect(page.roles.contains("leader") == isPatient)
      try page.watch("Write")
      #expect(page.spoken.contains("commits ‘\(value)’"))
    }
    try page.watch("Crash the leader", "Write")
    #expect(page.spoken.contains("No leader can be elected"))
    try page.watch("Restart", "Write")
    #expect(page.spoken.contains("commits ‘x=6’"))
  }

  @Test func commandsExercisesAndThePanesStillWait() throws {
    let typed = try PageDriver(link: "")
    try typed.send("command", "crash 1")
    let exercise = try PageDriver(link: "lesson/elect-a-leader")
    try exercise.press("3", "t")
    let panes = try PageDriver()
    try panes.press("K")
    for page in [typed, exercise, panes] {
      let place = page.place
      try page.waitForRest()
      #expect(page.place == place)
    }
  }

  @Test(arguments: ["", lastPage], ["undo", "startOver"]) func onlyTheUsersActionsAreTakenBack(link: String, button: String) throws {
    let page = try PageDriver(link: link)
    let start = page.event
    try page.press("K")
    try page.waitForRest()
    #expect(page.event > start + 1)
    for _ in 0..<2 {
      try page.send("control", button)
      try page.waitForRest()
      #expect(page.event == start)
    }
    #expect(try page.reloaded().place == page.place)
  }

  @Test func anUndoneActionDoesNotComeBack() throws {
    let page = try PageDriver(link: "")
    try page.watch("Collide")
    try page.send("control", "undo")
    try page.tap("Propose", "Next delay", "Next delay")
    #expect(page.outcomes.count == 1)
  }

  @Test func theTimelineStaysWithinAnExperiment() throws {
    let page = try PageDriver(link: Self.lastPage)
    let start = page.event
    try page.watch("Write")
    let end = page.event
    for (wanted, reached) in [(start + 2, start + 2), (0, start), (end + 100, end)] {
      try page.send("seek", "\(wanted)")
      #expect(page.event == reached)
    }
  }
}

extension PageDriver {
  fileprivate var event: Int { Int(place[4]) ?? -1 }
  fileprivate var roles: [String] { objects("nodes", of: "cluster").compactMap { $0["role"] as? String } }
  fileprivate var outcomes: [String] { objects("rows", of: "results").compactMap { $0["outcome"] as? String } }

  fileprivate func watch(_ labels: String...) throws {
    for label in labels {
      try tap(label)
      try waitForRest()
    }
  }
}
