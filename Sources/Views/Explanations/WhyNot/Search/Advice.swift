import Raft
import Runs
import Simulation

extension WhyNot {
  /// The best way to reach a goal, as commands that the user can type.
  package struct Advice: Hashable, Sendable {
    package var commands: [String]
    /// The inputs that the commands apply, one for each event.
    package var inputs: [Input]
    var result: GoalOutcome

    /// What is true after the last command, such as `S2 is elected`.
    package var outcome: String { result.text }
    package var text: String { text(openingWith: "Run") }

    func text(openingWith verb: String) -> String { "\(verb) \(list(commands.map { "`\($0)`" })). Then \(outcome)." }
  }
}

extension WhyNot.Advice {
  /// A solution with more commands than this gives way to delivering the messages in order, which takes one command.
  private static let deliveryCountMax: Int = 3
  /// Fewer consecutive steps than this are spelled out, which tells the user more than `step` does.
  private static let stepCountMin: Int = 3

  /// Turns the best result of a search into commands. Nil if the search found no way to reach the goal.
  init?(_ search: SearchResult, goal: Goal, in run: Run) {
    var plan = Rehearsal(run.cluster)
    // A reply that is already in flight takes one command, whereas an older request takes two.
    let direct: WhyNot.Solution? = search.ways.first { $0.steps.count == 1 && $0.steps[0].answerTo == nil }
    if let way = direct ?? search.ways.first {
      for input in search.opening { plan.take(input) }
      var inOrder: Rehearsal = plan
      for step in way.steps { plan.complete(step) }
      self.init(typing: plan.inputs, goal: goal, in: run)
      guard commands.count > search.opening.count + Self.deliveryCountMax, inOrder.deliverEverything(),
        let other = Self(typing: inOrder.inputs, goal: goal, in: run)
      else { return }
      if other.result.replaced == nil && other.result.severity <= result.severity && other.commands.count < commands.count { self = other }
      return
    }
    if let remedy = search.remedy {
      remedy.perform(on: &plan, goal: goal)
    } else if let wait = search.wait, wait.isEnough {
      plan.wait(ticks: wait.ticks)
    } else {
      return nil
    }
    self.init(typing: plan.inputs, goal: goal, in: run)
  }

  /// Types the inputs on a copy of the run until the goal is decided, so that the outcome is the one that the user will see.
  private init?(typing planned: [Input], goal: Goal, in start: Run) {
    var run: Run = start
    var groups: [(inputs: [Input], areSteps: Bool)] = []
    for input in planned where !goal.isDecided(in: run.cluster) {
      // Before the end of a branch, `step` replays the journal.
      let isStep: Bool = input == (run.isAtHead ? run.nextStepInput() : run.input(of: run.cursor + 1))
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
    self.init(commands: commands + Self.spell(spelled), inputs: groups.flatMap { $0.inputs }, result: result)
  }

  private static func spell(_ inputs: [Input]) -> [String] {
    repetitions(in: inputs).flatMap { input, count in
      input == .tick(nil) && count > 1 ? ["tick \(count)"] : Array(repeating: "\(Command(for: input))", count: count)
    }
  }
}
