import Presentation

/// What kind of screen is showing. The page arranges itself and chooses the size of its cells to suit it.
enum PageLayout: String {
  case panes, presenter, stage, contents

  init(of screen: ClusterScreen) {
    let hosted = HostedScreen(screen)
    if hosted.showsContents {
      self = .contents
    } else if screen.isOnStage {
      self = .stage
    } else {
      self = hosted.isPresenting ? .presenter : .panes
    }
  }
}
