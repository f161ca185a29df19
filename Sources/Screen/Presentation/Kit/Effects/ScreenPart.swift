/// A part of the screen that can be exported on its own, for a slide or a document.
package enum ScreenPart: String, CaseIterable, Sendable {
  case logs
  case votes
  case messages
  case race
  case clients
  case cluster

  package var help: String {
    switch self {
    case .logs: "the log of each node"
    case .votes: "the votes and the quorums they need"
    case .messages: "the message diagram; in SVG, time is drawn to scale"
    case .race: "the run's proposals on the fast track and on the classic track"
    case .clients: "the clients' operations on a timeline"
    case .cluster: "the board: the messages, the nodes and their logs"
    }
  }
}
