import Raft
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

@testable import Presentation

@Suite("Every node's state at once") struct InspectorTests {
  /// Reads a row by the places of the nodes' names above it, as the eye does. A changed cell gives its new value.
  private func row(_ name: String, in picture: String) throws -> [String] {
    let lines = picture.split(separator: "\n").map(Array.init)
    let header = try #require(lines.first { String($0).contains("is on disk") }, "\(picture)")
    let row = try #require(lines.first { String($0.dropFirst(3)).hasPrefix(name) && $0.first == header.first }, "\(picture)")
    let starts = header.indices.filter { header[$0] == "S" }
    return zip(starts, starts.dropFirst() + [row.count - 1]).map { start, end in
      String(String(row[start..<end]).split { $0 == " " || $0 == "→" || $0 == ">" }.last ?? "")
    }
  }

  @Test func aNewLearnerIsCalledALearner() throws {
    let driver = ScreenDriver.opening(nodes: 3)
    for line in ["learner 4", "isolate 4", "settle"] { driver.command(line) }
    driver.type("i")
    #expect(try row("role", in: driver.picture(120, 36)) == ["leader", "follower", "follower", "learner"])
  }

  @Test(arguments: 3...9, [GlyphSet.unicode, .ascii]) func oneKeyShowsEveryCommitIndex(nodes: Int, glyphs: GlyphSet) throws {
    let driver = ScreenDriver.opening(nodes: nodes)
    for line in ["propose 1 a", "settle", "isolate 3", "propose 1 b", "settle"] { driver.command(line) }
    driver.type("i")
    let picture = driver.picture(79, 22, glyphs: glyphs)
    let replicas = driver.application.run.cluster.nodes.compactMap { $0.raft?.replica }
    #expect(Set(replicas.map(\.log.committed)) == [2, 3])
    #expect(try row("commit index", in: picture) == replicas.map { "\($0.log.committed)" })
  }

  @Test func theLeadersRecordsStandUnderEachFollower() throws {
    let driver = ScreenDriver.opening(isFast: false)
    for line in ["crash 4", "propose 1 a", "settle"] { driver.command(line) }
    driver.type("i")
    #expect(try row("match index", in: driver.picture(80, 24)) == ["-", "2", "2", "1", "2"])
    #expect(try row("next index", in: driver.picture(80, 24)) == ["-", "3", "3", "3", "3"])
  }

  @Test func aNarrowViewKeepsTheSelectedNodeAndSaysThatOthersAreMissing() {
    let driver = ScreenDriver.opening(nodes: 9)
    driver.type("9i")
    #expect(driver.words(50, 30).contains("S8 ▸S9") && driver.words(50, 30).contains("of 9 nodes"), "\(driver.picture(50, 30))")
  }

  @Test func aVoteReportsTheTermAndApprovalOfEachEntry() throws {
    let driver = try ScreenDriver()
    for line in ["propose 3 b to none", "crash 1", "campaign 4", "deliver all MsgVote"] { driver.command(line) }
    let vote = try #require(driver.application.run.messagesInFlight.first { $0.sender == 3 && $0.message.kind == .voteResponse })
    driver.application.perform([.open(InspectorOverlay(message: vote.number))])
    for field in ["term 2", "voteGranted true", "entries[0] ‘b’, index 2, term 1, self-approved"] {
      #expect(driver.words(79, 22).contains(field), "\(driver.picture(79, 22))")
    }
  }
}

@Suite("The events of one node") struct NodeEventsTests {
  private let driver = ScreenDriver.opening()

  /// The labels and nodes of the listed events.
  private var listed: [(event: Int, node: String)] {
    let lines = driver.picture(79, 22).split(separator: "\n").drop { !$0.contains("─ Events") }
    return lines.compactMap { line in line.firstMatch(of: /^. ?(\d+)[.\d]* +(S\d)\s/).map { (Int($0.1) ?? 0, String($0.2)) } }
  }

  @Test func theListFollowsTheSelectedNodeOnRequest() {
    driver.type("px\n}Y")
    #expect(Set(listed.map(\.node)).count > 1)
    driver.type("a")
    #expect(Set(listed.map(\.node)) == ["S2"] && driver.shows("Events of S2"))
    driver.type("3Y")
    #expect(Set(listed.map(\.node)) == ["S3"])
    driver.type("YjY")
    #expect(Set(listed.map(\.node)) == ["S4"])
    driver.type("a")
    #expect(Set(listed.map(\.node)).count > 1)
  }

  @Test func scrollingMovesByTheNodesOwnEvents() {
    driver.type("px\n:settle\n3Y")
    let run = driver.application.run
    let delivered = (1...run.cursor).filter { run.record(of: $0)?.delivered?.message.to == 3 }
    #expect(delivered.count > 3)
    for event in delivered.reversed() {
      #expect(listed.last?.event == event)
      driver.type("k")
    }
    driver.type("j")
    #expect(listed.last?.event == delivered[1])
  }

  @Test func aLongSilenceIsStatedAndCanBeScrolledThrough() {
    driver.type("3x:step 700\n3Y")
    #expect(driver.shows("S3 has no events since event"))
    driver.type("k")
    #expect(driver.words(79, 22).contains("S3 crashes"), "\(driver.picture(79, 22))")
  }
}
