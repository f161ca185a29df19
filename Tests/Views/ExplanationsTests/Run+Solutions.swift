import Runs
import Simulation

@testable import Explanations

extension Run {
  /// Takes the steps of a "why not" solution. Each delivery and each write becomes an event.
  mutating func applySteps(_ way: WhyNot.Solution) {
    for step in way.steps { applySteps(step) }
  }

  mutating func applySteps(_ step: WhyNot.Step) {
    var recording = Rehearsal(cluster)
    recording.complete(step)
    for input in recording.inputs { apply(input) }
  }
}
