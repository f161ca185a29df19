import Raft
import RaftSimulation

/// What has really happened.
extension Command {
  static let recordings: [any Verb] = [recorded]

  package static let recorded = InputVerb(
    "recorded", .step, help: "something that a recording says, written by fastraft open alone", codes: 57,
    isForOneRun: true, happensByItself: true, input: Input.recorded
  ) { if case .recorded(let step) = $0 { step } else { nil } }
}
