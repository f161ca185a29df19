import Lessons
import Runs
import Testing

@Suite("The prose of a lesson is compared with its run") struct LessonNumberTests {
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
    "A false sentence gets a warning from the check, and the lesson still opens",
    arguments: [
      ("‘x’ is committed at index 7.", "index 7"),
      ("‘y’ stands at index 2, and nowhere else.", "‘y’ at index 2"),
      ("S1 has ‘y’ and ‘x’ at indexes 1 and 2.", "at index 1"),
      ("The leader leads in term 12.", "term 12"),
      ("S7 has voted for S1.", "S7"),
      ("Two of six nodes have voted.", "two of six"),
      ("Six of five nodes have voted.", "six of five"),
      ("The leader has sent 31 messages.", "31"),
      ("The sum is 4 + 5 − 6 = 2 nodes.", "the number 4 is not checked"),
      ("Raft was published in 2014.", "2014"),
    ])
  func doubtful(sentence: String, problem: String) throws {
    let lesson = try Lesson.parse(lesson(sentence), file: "l.lesson", rules: .current)
    #expect(try LessonPlayback(lesson, file: "l.lesson").proseWarnings.isEmpty)
    let warnings = try LessonPlayback(lesson, file: "l.lesson", checksProse: true).proseWarnings
    #expect(warnings.map(\.line) == [10] && warnings.first?.message.contains(problem) == true, "\(warnings)")
  }

  @Test(
    "A true sentence gets no warning",
    arguments: [
      "‘x’ is committed at index 2, and ‘y’ at index 3.", "S1 has ‘x’ and ‘y’ at indexes 2 and 3.", "The next free index is 4.",
      "Three of five nodes are a majority.", "S2's vote was for S1, in term 1.", "Figure 8 of the paper is another story.",
      "4 + 5 − 6 = 3.",
      "With {5|voters} nodes 5 copies are the most.",
    ])
  func accepted(sentence: String) throws {
    #expect(
      try LessonPlayback(Lesson.parse(lesson(sentence), file: "l.lesson", rules: .current), file: "l.lesson", checksProse: true)
        .proseWarnings == [])
  }
}
