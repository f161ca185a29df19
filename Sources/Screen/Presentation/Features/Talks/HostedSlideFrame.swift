import ClusterView
import Lessons
import Pictures
import TerminalUI

/// A frame of a talk in the web page. It has only the pictures, because ``SlideCard`` has the words.
struct HostedSlideFrame: ModeFrame {
  private(set) var plan: FramePlan
  /// The talk's reader, with its scroll position fitted to this frame.
  private(set) var reader: LessonReader
  private let input: FrameInput
  private let exhibit: ExhibitPicture?
  private let exhibitRect: Rect

  /// Returns nil if the screen is too small.
  init?(_ talk: TalkMode, _ input: FrameInput, exhibit: ExhibitPicture?) {
    let view = input.context.cluster
    let isOnDetour = talk.isOnDetour(at: input.session.bookmark)
    var results: ScreenLayout.PlayResults = isOnDetour ? .rows : .latest
    if view.requestCount > ResultsPane.followedCountMax { results = .summary }
    guard var layout = ScreenLayout(playStageOfSize: input.size, results: results) else { return nil }
    if view.requestCount == 0 {
      layout[.results] = .empty
      if view.leader != nil { layout[.votes] = .empty }
    }
    var look = StageLook.playing(hasLeader: view.leader != nil)
    look.showsSelection = input.session.selection.isChosen
    if !isOnDetour { look.firstEvent = talk.reader.stop.firstEvent }
    plan = FramePlan(layout: layout, look: look, allowsKeyHints: false)
    reader = talk.reader
    self.input = input
    self.exhibit = exhibit
    exhibitRect = Rect(input.size).rows(0, count: layout.notice.y)
    exhibit?.place(in: exhibitRect, of: &plan, scroll: &reader.exhibitScroll, input.context)
    // The painter wraps the reasons, so it can use more rows than a terminal.
    if plan.panes == [.results] { plan.layout[.results] = exhibitRect }
  }

  func draw(on canvas: inout Canvas, _ context: RenderContext) {
    exhibit?.draw(in: exhibitRect, scroll: reader.exhibitScroll, on: &canvas, context)
    canvas.drawNoticeLine(of: input.session, plan.layout, context)
  }
}
