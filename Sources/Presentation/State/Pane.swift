/// A part of the main screen. Tab visits the panes in this order.
public enum Pane: Int, CaseIterable, Hashable, Sendable {
  case logs, messages, votes, events
  /// The lesson text, which is shown only while a lesson is open.
  case lesson
  /// The diagram of the nodes. It can't be focused, so Tab skips it.
  case cluster
  /// The directives of an etcd/raft transcript, which fill the screen.
  case transcript

  /// The panes of a cluster that Tab visits.
  static let focusable: [Pane] = [.logs] + lower
  /// The panes that take turns below the logs when only one fits there.
  static let lower: [Pane] = [.messages, .votes, .events]

  public var title: String {
    switch self {
    case .logs: "Logs"
    case .messages: "Messages"
    case .votes: "Votes"
    case .events: "Events"
    case .lesson: "Lesson"
    case .cluster: "Cluster"
    case .transcript: "Transcript"
    }
  }
}
