import Raft
import Runs
import Simulation

extension WhyNot {
  /// The best way to reach a goal, as commands that the user can type.
  package struct Advice: Hashable, Sendable {
    package var commands: [String]
    /// The inputs that the commands apply, one for each event.
    package var inputs: [Input]
    /// How many of the commands come before the first step.
    package var openingCount: Int
    var result: GoalOutcome

    /// What is true after the last command, such as `S2 is elected`.
    package var outcome: String { result.text }
    package var text: String { "Run \(list(commands.map { "`\($0)`" })). Then \(outcome)." }
  }
}

extension WhyNot.Advice {
  /// Fewer consecutive steps than this are spelled out, which tells the user more than `step` does.
  private static let stepCountMin: Int = 3

  /// Types the inputs on a copy of the run until the goal is decided, so that the outcome is the one that the user will see.
  init?(typing planned: [Input], goal: Goal, in start: Run) {
    var run: Run = start
    var groups: [(inputs: [Input], areSteps: Bool)] = []
    for input in planned where !goal.isDecided(in: run.cluster) {
      // Before the end of a branch, `step` replays the journal. A repair in the journal is still spelled out, because it is what helps.
      let isStep: Bool = input == run.nextStepInput() && (run.isAtHead || input == run.input(of: run.cursor + 1))
      if isStep {
        run.stepForward()
      } else if (try? run.perform(Command(for: input))) == nil {
        // An earlier command has already removed the fault that this one would.
        continue
      }
      if groups.last?.areSteps == isStep { groups[groups.count - 1].inputs.append(input) } else { groups.append(([input], isStep)) }
    }
    guard !groups.isEmpty, let result = goal.outcome(from: start.cluster, to: run.cluster) else { return nil }
    var commands: [String] = []
    var spelled: [Input] = []
    for group in groups {
      if group.areSteps && group.inputs.count >= Self.stepCountMin {
        commands += Self.spell(spelled) + ["step \(group.inputs.count)"]
        spelled = []
      } else {
        spelled += group.inputs
      }
    }
    let openingCount: Int = groups[0].areSteps ? 0 : Self.spell(groups[0].inputs).count
    self.init(commands: commands + Self.spell(spelled), inputs: groups.flatMap { $0.inputs }, openingCount: openingCount, result: result)
  }

  private static func spell(_ inputs: [Input]) -> [String] {
    repetitions(in: inputs).flatMap { input, count in
      input == .tick(nil) && count > 1 ? ["tick \(count)"] : Array(repeating: "\(Command(for: input))", count: count)
    }
  }
}
