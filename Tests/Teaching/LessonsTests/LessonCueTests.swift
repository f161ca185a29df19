import ClusterView
import Lessons
import Runs
import Testing

@Suite("Lessons choose a pane and highlight nodes, entries and messages") struct LessonCueTests {
  private func play(_ body: String) throws -> LessonPlayback {
    let text = "# T\nteaches t\ncluster nodes=3 fast\npage P\ncampaign 1\nsettle\npropose 2 x\nexpect leader 1\n" + body
    return try LessonPlayback(Lesson.parse(text, file: "l", rules: .current), file: "l")
  }

  @Test("A pane choice lasts until the end of the page, and a highlight for one paragraph") func scope() throws {
    let stops = try play("show Votes\npoint at S2 index 2\n| one\nsettle\npoint 3\n| two\npage Q\npoint index 2\n| three").stops
    #expect(stops.map(\.pane) == [.votes, .votes, .messages])
    #expect(stops.map(\.highlights) == [[.cell(2, 2)], [.node(3)], [.cell(1, 2), .cell(2, 2), .cell(3, 2)]])
  }

  @Test("A highlight can precede a question, whose wrong answers may be written as bullets") func question() throws {
    let stop = try play("point 1\n? leader: Who?\n• S2\n+ S1\n| one").stops[0]
    #expect(stop.highlights == [.node(1)] && stop.question?.options.map(\.isRight) == [false, true])
  }

  @Test func pointsAtMatchingMessages() throws {
    let playback = try play("point messages MsgFastProp to 3\n| one")
    let message = try #require(playback.run.cluster.network.messages.first { $0.message.to == 3 })
    #expect(playback.stops[0].highlights == [.message(message.number)])
  }

  @Test(
    "Highlighting something that does not exist is reported with its line",
    arguments: ["point S7", "point index 3", "point S1 index 9", "point messages MsgSnap", "point", "show clutser", "show", "animate 3"])
  func missing(line: String) {
    let error = #expect(throws: (any Error).self) { try play(line + "\n| text") }
    #expect("\(error.map { "\($0)" } ?? "")".hasPrefix("l:9:"))
  }
}
