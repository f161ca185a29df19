/// A part of the main screen.
package enum Pane: Int, CaseIterable, Hashable, Sendable {
  /// The logs. While they have the focus, they take the board's whole width.
  case logs
  case messages, votes, events
  /// A lesson's card. While it has the focus, the screen is the lesson's stage.
  case lesson
  /// The board.
  case cluster
  /// The directives of an etcd/raft transcript, which fill the screen.
  case transcript
  /// The nodes' key-value stores, which only a lesson shows.
  case stores
  /// What has become of the clients' requests. Only a simulation has it.
  case results

  /// The panes of a cluster that Tab visits, in order.
  static let focusable: [Pane] = [.cluster, .messages, .votes, .events, .results, .logs]

  package var title: String {
    switch self {
    case .logs: "Logs"
    case .messages: "Messages"
    case .votes: "Votes"
    case .events: "Events"
    case .lesson: "Lesson"
    case .cluster: "Board"
    case .transcript: "Transcript"
    case .stores: "Stores"
    case .results: "Results"
    }
  }
}
