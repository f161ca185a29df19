import ArgumentParser
import Explanations
import Presentation
import Runs
import TerminalUI
import UserFiles

/// A counterexample that has been replayed in the simulation. The run is positioned at the event that violates safety.
struct FoundViolation {
  let run: Run
  /// The text of a scenario file that reproduces the violation.
  let text: String

  /// Saves the scenario if requested, and explains the violation.
  func report(output: String?, isSilent: Bool = false) throws {
    let path = try output.map { try TextFile.writeSearchResult($0, text) }
    if isSilent { return }
    if let why = run.explainViolation() { try Output.line(why.paragraph) }
    if let path { try Output.line("written to \(path); see it with: fastraft \(path)") }
  }

  /// Opens the counterexample on the screen and shows the explanation of the violation.
  func open() throws {
    let setting = try ScreenSetting(DisplayOptions.parse([]))
    var model = setting.screen(for: run, title: "a counterexample")
    try PresentationOptions.parse([]).apply(to: &model, setting.configuration)
    model.explainViolation()
    var loop = try ScreenLoop(model: model, setting: setting)
    try loop.run()
  }
}
