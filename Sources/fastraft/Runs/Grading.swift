import ArgumentParser
import RaftLessons
import RaftSession
import TextFormats

/// `fastraft lesson FILE --grade`: replays attempts at a lesson's exercises.
struct Grading {
  private let playback: LessonPlayback
  /// The pages whose exercises count.
  private let pages: [Int]

  init(lesson name: String, page: String?) throws {
    let source = try LessonSource.load(name)
    // Status 1 is reserved for the attempts.
    do { playback = try LessonPlayback(source.lesson, file: source.file) } catch { throw Failure.unusable(error.description) }
    let all: [Int] = playback.exercisePages
    if all.isEmpty { throw Failure.unusable("\(name): the lesson sets no task; expected a page with a goal line") }
    guard let page else {
      pages = all
      return
    }
    let (stops, chosen): ([LessonStop], Int) = (playback.stops, try playback.position(ofPage: page))
    // A title names all the stops of its page.
    pages = all.filter { Int(page) == nil ? stops[$0 - 1].pageNumber == stops[chosen].pageNumber : $0 == chosen + 1 }
    guard pages.isEmpty else { return }
    throw Failure(message: "--page: page \(page) sets no task; expected \(all.map { "\($0)" }.joined(separator: " or "))", status: 64)
  }

  /// Prints one result for each attempt, and exits with the status of the worst.
  func report(on attempts: [String], asJSON: Bool) throws {
    var status: Int32 = 0
    for (number, attempt) in attempts.enumerated() {
      let grade: Grade = grade(attempt)
      status = max(status, grade.result == .solved ? 0 : grade.result == .unusable ? 2 : 1)
      if asJSON {
        try Output.document(Self.json(of: grade, attempt: attempt) + "\n")
      } else {
        try Output.line("\(Self.isToken(attempt) ? "token \(number + 1)" : attempt): \(grade.text)")
      }
    }
    if status != 0 { throw ExitCode(status) }
  }

  private static func isToken(_ attempt: String) -> Bool { !TextFile.exists(attempt) && attempt.contains(/fastraft\d+\./) }

  private func grade(_ attempt: String) -> Grade {
    do {
      if Self.isToken(attempt) { return playback.grade(try ShareToken.open(attempt).run, pages: pages) }
      let text: String = try TextFile.read(attempt, expected: "a share token, a file that holds one, or a scenario file")
      do throws(ScenarioError) {
        let scenario: Scenario = try Scenario.parse(text, file: attempt)
        if !scenario.steps.isEmpty || scenario.settingsLine != nil { return playback.grade(scenario, pages: pages) }
      } catch {
        if !text.contains(/fastraft\d+\./) { return Grade(.unusable, "unusable: line \(error.line): \(error.problem)") }
      }
      return playback.grade(try ShareToken.open(text).run, pages: pages)
    } catch {
      return Grade(.unusable, "unusable: " + "\(error)".droppingPrefix("\(attempt): "))
    }
  }

  private static func json(of grade: Grade, attempt: String) -> String {
    JSONText.object([
      ("attempt", JSONText.string(attempt)), ("result", JSONText.string(grade.result.rawValue)), ("solved", "\(grade.result == .solved)"),
      ("page", grade.page.map { "\($0)" } ?? "null"), ("event", grade.event.map { "\($0)" } ?? "null"),
      ("text", JSONText.string(grade.text)),
    ])
  }
}
