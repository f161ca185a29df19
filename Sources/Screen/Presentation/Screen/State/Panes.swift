/// The state of each pane.
struct Panes: Sendable {
  var logs = LogsPane()
  var messages = MessagesPane()
  var events = EventsPane()
  var results = ResultsPane()
  private var cluster = ClusterPane()
  private var transcript = TranscriptPane()

  /// Accesses a pane's component. A lesson's card is not a component, so `.lesson` returns the logs pane.
  subscript(pane: Pane) -> AnyComponent {
    get {
      switch pane {
      case .logs, .lesson: AnyComponent(logs)
      case .messages: AnyComponent(messages)
      case .votes: AnyComponent(VotesPane())
      case .stores: AnyComponent(StoresPane())
      case .events: AnyComponent(events)
      case .results: AnyComponent(results)
      case .cluster: AnyComponent(cluster)
      case .transcript: AnyComponent(transcript)
      }
    }
    set {
      logs = newValue.unwrapped() ?? logs
      messages = newValue.unwrapped() ?? messages
      events = newValue.unwrapped() ?? events
      results = newValue.unwrapped() ?? results
      cluster = newValue.unwrapped() ?? cluster
      transcript = newValue.unwrapped() ?? transcript
    }
  }
}
