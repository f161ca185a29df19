/// The reason why a run cannot be exported as a state trace.
package enum StateTraceProblem: Error, Hashable, Sendable, CustomStringConvertible {
  /// The cluster uses the fast track.
  case fastTrack
  /// The cluster starts with learners.
  case learners
  /// The nodes use asynchronous storage writes, but the specification assumes that a `Ready` is durable immediately.
  case slowDisks
  /// The run was loaded from recordings, which do not necessarily start at the cluster's initial state.
  case recorded
  /// The run starts from a given state.
  case given
  /// When the run is replayed on a cluster started with `bootstrap(peers:)`, it diverges from the original at this event.
  case diverged(event: Int, command: String)

  /// A one-line message saying what is wrong and what was expected.
  package var description: String {
    switch self {
    case .fastTrack: "etcd/raft's trace format covers only the classic track; expected the word classic on the cluster line"
    case .learners:
      "etcd/raft's trace format starts from bootstrapped voters; expected a cluster line without learners=N, followed by learner N commands"
    case .slowDisks: "etcd/raft's trace format covers only synchronous writes; expected a cluster line without slow-disks"
    case .recorded: "a trace begins with empty disks; expected a simulated cluster, not a recorded one"
    case .given: "a trace begins with empty disks; expected a scenario without given lines"
    case .diverged(let event, let command):
      "event \(event), \(command), behaves differently with bootstrapped members, which a state trace requires; write bootstrap on the "
        + "cluster line to see that run"
    }
  }
}
