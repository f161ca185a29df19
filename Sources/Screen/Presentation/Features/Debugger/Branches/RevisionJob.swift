import Narration
import Runs

/// Makes a new branch between frames.
struct RevisionJob<Work: Reviser>: Job {
  let name: String
  var work: Work
  var nextLine: String?

  var progressText: String { work.progressText }
  var partialResult: [ScreenAction]? { work.bestSoFar.map { [.adopt(RevisedRun($0))] } }

  mutating func advance() -> [ScreenAction]? {
    do { return try work.advance().map { [.adopt(RevisedRun($0, then: nextLine))] } } catch { return [.problem(error.message)] }
  }
}
