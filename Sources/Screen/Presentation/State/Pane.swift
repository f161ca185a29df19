/// A part of the main screen. Tab visits the panes in this order.
public enum Pane: Int, CaseIterable, Hashable, Sendable {
  case logs, messages, votes, events
  /// A lesson's card. While it has the focus, the screen is the lesson's stage.
  case lesson
  /// The diagram of the nodes. Tab visits it only if it does not fit beside the logs.
  case cluster
  /// The directives of an etcd/raft transcript, which fill the screen.
  case transcript
  /// The nodes' key-value stores, which only a lesson shows.
  case stores
  /// What has become of the clients' requests. Only a simulation has it.
  case results

  /// The panes of a cluster that Tab visits.
  static let focusable: [Pane] = [.logs, .messages, .votes, .events]

  /// The panes that take turns below the logs when only one fits there. The results come with the cluster.
  static func lower(hasResults: Bool) -> [Pane] { [.messages, .votes, .events, hasResults ? .results : .cluster] }

  public var title: String {
    switch self {
    case .logs: "Logs"
    case .messages: "Messages"
    case .votes: "Votes"
    case .events: "Events"
    case .lesson: "Lesson"
    case .cluster: "Cluster"
    case .transcript: "Transcript"
    case .stores: "Stores"
    case .results: "Results"
    }
  }
}
