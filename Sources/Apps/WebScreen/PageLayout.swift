import Presentation

/// What kind of screen is showing. The page arranges itself and chooses the size of its cells to suit it.
enum PageLayout: String {
  case panes, presenter, stage

  init(of screen: ClusterScreen) {
    if screen.isOnStage {
      self = .stage
    } else {
      self = HostedScreen(screen).isPresenting ? .presenter : .panes
    }
  }
}
