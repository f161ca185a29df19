import Raft
import Runs
import Simulation

/// Runs commands on a copy of a cluster, and remembers them so that the user can run them too.
struct Script: Sendable {
  enum Step: Sendable {
    case input(Input)
    case election(Ballot)

    var command: String {
      switch self {
      case .input(let input): "\(Command(for: input))"
      case .election(let ballot): ballot.command
      }
    }
  }

  private(set) var state: Cluster
  private(set) var steps: [Step] = []

  init(_ cluster: Cluster) { state = cluster }

  /// Leaves out the inputs that are impossible, such as a tick at a node that has just crashed, because their commands would fail.
  mutating func apply(_ inputs: [Input]) {
    for input in inputs {
      if case .impossible? = state.apply(input).facts.first { continue }
      steps.append(.input(input))
    }
  }

  /// - Throws: If a node cannot take part in one of the elections.
  mutating func run(_ newSteps: [Step]) throws(CommandFailure) {
    for step in newSteps {
      switch step {
      case .input(let input): state.apply(input)
      case .election(let ballot): state = try StagedElection(ballot, in: state).rehearsal.state
      }
      steps.append(step)
    }
  }
}
