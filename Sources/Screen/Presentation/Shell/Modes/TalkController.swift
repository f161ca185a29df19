import Explanations
import Raft
import Runs
import TerminalUI

final class TalkController: ModeController {
  func traits(of screen: ClusterScreen) -> ModeTraits {
    let pane = screen.panes.focus.pane
    return ModeTraits(hasCard: screen.isHosted && StageMode.panes.contains(pane), showsSlides: true, showsExhibit: pane == .cluster)
  }

  func frame(_ input: FrameInput, of screen: inout ClusterScreen) -> CellBuffer? {
    guard let talk = screen.talk else { return nil }
    if screen.hasCard, let frame = HostedSlideFrame(talk, input) {
      screen.talk?.reader = frame.reader
      return screen.show(frame, input)
    }
    let measure = screen.talk?.measureCaptions(width: input.size.width, glyphs: input.glyphs)
    guard let measure, let frame = SlideFrame(talk, measure, input) else { return nil }
    screen.talk?.reader = frame.reader
    return screen.show(frame, input)
  }

  /// The keys that turn the slides. A clicker leads back to the talk from anywhere, so they come before the dialogs.
  static func turnSlides(by key: KeyEvent, on screen: inout ClusterScreen) -> [ScreenAction]? {
    let isFree = !screen.isCovered && screen.input.pendingLetter == nil
    let number = screen.input.number.value
    if isFree, let number, let actions = screen.talk?.go(toSlide: number, by: key, at: screen.session.bookmark) { return actions }
    let isAwaited = !isFree || !screen.panes.views.isEmpty || number != nil
    let isOnSlide = screen.isOnSlide
    return screen.talk?.handle(key, isOnSlide: isOnSlide, isKeyAwaited: isAwaited, in: screen.session, &screen.panes)
  }

  func numberScope(of screen: ClusterScreen) -> TypedNumber.Scope {
    TypedNumber.Scope(nodes: screen.session.run?.nodeIDs ?? [], hasSlides: true)
  }

  func helpSection(of screen: ClusterScreen) -> HelpSection {
    HelpSection(title: "In this talk", keyHints: screen.talk?.reader.keyHints(at: screen.session.bookmark) ?? [])
  }

  func controls(of screen: ClusterScreen, _ maker: ControlMaker) -> [Control] {
    var maker = maker
    maker.primary = .nextPage
    let slides = screen.hasCard ? [] : TalkMode.buttonHints(isOnSlide: screen.isOnSlide)
    return maker.controls(for: slides + MainKeyHints.interventions(in: screen.session))
  }

  func card(of screen: ClusterScreen) -> LessonCard? {
    guard screen.hasCard, let talk = screen.talk else { return nil }
    return SlideCard(talk: talk, context: screen.context()).card
  }
}
