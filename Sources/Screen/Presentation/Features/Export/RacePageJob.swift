import Exports
import Races
import Runs

/// Runs a race to the end of its jump, and then has its web page saved.
struct RacePageJob: Job {
  let name: String = "export"
  var script: RepeatableRace
  let title: String
  let names: MessageNames
  let path: String

  var destination: String? { path }
  var progressText: String { "Exporting \(path): \(script.backlog) requests and faults to go" }

  mutating func advance() -> [ScreenAction]? {
    guard script.backlog > 0 else {
      return RacePageWriter(script.race, title: title, names: names).start(savingTo: path)
    }
    script.work()
    return nil
  }
}
