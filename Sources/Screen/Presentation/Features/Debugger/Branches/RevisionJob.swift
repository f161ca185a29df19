import Narration
import Runs

/// Skips an action, repeats the later ones or shrinks the run, between frames.
struct RevisionJob<Work: Reviser>: Job {
  let name: String
  var work: Work

  var progressText: String { work.progressText }
  var partialResult: [ScreenAction]? { work.bestSoFar.map { [.adopt(RevisedRun($0))] } }

  mutating func advance() -> [ScreenAction]? {
    do { return try work.advance().map { [.adopt(RevisedRun($0))] } } catch { return [.problem(error.message)] }
  }
}
