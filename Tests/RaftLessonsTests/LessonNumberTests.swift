import RaftLessons
import RaftSession
import Testing

@Suite("What a lesson says without a claim is held against its run too") struct LessonNumberTests {
  private func lesson(_ sentence: String) -> String {
    """
    # A lesson
    teaches what happens to a sentence
    cluster nodes=5 seed=7 classic
    page One
    campaign 1
    settle
    propose 1 x
    propose 1 y
    settle
    | \(sentence) {S1|leader} leads.
    """
  }

  @Test(
    "False sentences are refused, with file and line",
    arguments: [
      ("‘x’ is committed at index 7.", "index 7"),
      ("‘y’ stands at index 2, and nowhere else.", "‘y’ at index 2"),
      ("S1 has ‘y’ and ‘x’ at indexes 1 and 2.", "at index 1"),
      ("The leader leads in term 12.", "term 12"),
      ("S7 has voted for S1.", "S7"),
      ("Two of six nodes have voted.", "two of six"),
      ("Six of five nodes have voted.", "six of five"),
      ("The leader has sent 31 messages.", "31"),
      ("The sum is 4 + 5 − 6 = 2 nodes.", "nothing beside the text says 4"),
    ])
  func refused(sentence: String, problem: String) {
    let error = #expect(throws: ScenarioFailure.self) {
      try LessonPlayback(Lesson.parse(lesson(sentence), file: "l.lesson"), file: "l.lesson")
    }
    #expect(error?.line == 10 && error?.message.contains(problem) == true, "\(error?.message ?? "")")
  }

  @Test(
    "True ones are not",
    arguments: [
      "‘x’ is committed at index 2, and ‘y’ at index 3.", "S1 has ‘x’ and ‘y’ at indexes 2 and 3.", "The next free index is 4.",
      "Three of five nodes are a majority.", "S2's vote was for S1, in term 1.", "Figure 8 of the paper is another story.",
      "4 + 5 − 6 = 3.",
      "With {5|voters} nodes 5 copies are the most.",
    ])
  func accepted(sentence: String) throws {
    _ = try LessonPlayback(Lesson.parse(lesson(sentence), file: "l.lesson"), file: "l.lesson")
  }
}
