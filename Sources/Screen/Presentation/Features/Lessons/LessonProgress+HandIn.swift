import Lessons

extension LessonProgress {
  /// Asks for the student's name, and suggests the one that they gave last time.
  var handInPrompt: ScreenAction {
    if solved.count == 0 { return .problem("Nothing to hand in: solve an exercise first.") }
    return .open(PromptOverlay(.studentName, suggestion: solved.student))
  }

  mutating func handIn(as student: String) -> [ScreenAction] {
    var named = solved
    named.setStudent(student)
    if named.student.isEmpty { return [.problem("Nothing was saved: a hand-in needs your name.")] }
    solved = named
    return [.ask(.saveProgress(text)), .export(.save(path: solved.handInFileName, text: solved.handInText))]
  }
}
