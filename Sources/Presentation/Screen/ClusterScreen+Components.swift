import ClusterView
import Raft
import RaftExplanation
import RaftLessons
import RaftRecording
import RaftSession
import RaftSimulation

extension ClusterScreen {
  subscript(pane: Pane) -> AnyComponent {
    get { if pane == .lesson, let page = lesson.pane { AnyComponent(page) } else { panes[pane] } }
    set { if let page = newValue.unwrapped(as: LessonPane.self) { lesson.pane = page } else { panes[pane] = newValue } }
  }

  /// Builds the read-only render context that is passed to components.
  func context(_ viewModel: CachedViewModel? = nil, repeats: Int? = nil) -> RenderContext {
    let source = source
    let cached = cache.viewModel.flatMap { $0.key.position == CachedViewModel.Position(source) ? $0 : nil }
    var context = RenderContext(source, viewModel: viewModel ?? cached, selectedNode: focus.node, keys: keyMap)
    context.course = course
    context.ui.selectedMessage = panes.messages.selectedMessage
    context.ui.names = names
    context.ui.prefersNames = preferences.messageNames != nil
    context.ui.title = scenarioTitle
    if let live, run.isAtLiveHead {
      context.ui.liveLines = live.lines
      context.ui.trackChoices = live.trackChoices(in: run, startingWith: focus.node)
    }
    context.ui.isPlaying = playback.play.isPlaying || playback.autoplay.isOn
    context.ui.isLessonPlaying = lesson.playhead != nil
    context.ui.isQuestionOpen = lesson.playhead == nil && lesson.pane?.isAsking(source.bookmark) == true
    if let stop = lesson.pane?.stop, run.branch == 0 || stop.exercise != nil, run.cursor == stop.event, playback.motion == nil {
      context.ui.highlights = stop.highlights
    }
    if let message = source.subject?.message { context.ui.highlights = [.message(message)] }
    context.ui.lessonProgress = lesson.progress
    context.ui.repeats = repeats
    context.ui.isPresented = presenter.isOn
    context.ui.isAnimated = playback.isAnimated
    context.playingHeadline = scene?.headline.shown
    return context
  }

  func context(of pane: Pane) -> RenderContext {
    var context: RenderContext = context()
    context.ui.isFocused = pane == focus.pane
    return context
  }

  /// Updates the selected node and message after the run has changed, in case they no longer exist.
  mutating func revalidateSelection() {
    if !isReadOnly { panes.messages.revalidateSelection(run) }
    let nodes = source.nodeIDs
    if !nodes.contains(focus.node) { focus.node = nodes.first ?? 1 }
  }

  /// Scrolls the event list to its newest line and revalidates the selections. Called after an action or after the cursor moves.
  mutating func showNewest() {
    panes.events.showNewest()
    revalidateSelection()
  }

  mutating func open(_ component: some Component) { push(AnyComponent(component)) }

  private mutating func push(_ component: AnyComponent) {
    var component = component
    if var prompt = component.unwrapped(as: PromptOverlay.self) {
      prompt.prepare(history: input.commandHistory, completer: Palette(themeNames: preferences.themeNames, course: course).completions)
      component = AnyComponent(prompt)
    }
    if component.isFullScreen { notice = nil }
    stack.append(component)
  }

  /// Performs the actions that a component requested, in order.
  mutating func perform(_ screenActions: [ScreenAction]) {
    for screenAction in screenActions { dispatch(screenAction) }
  }

  /// Runs a dialog's command in the race that the dialog was opened from, if any.
  private mutating func performInRace(_ screenAction: ScreenAction) -> Bool {
    guard var race = stack.last?.unwrapped(as: RaceMode.self) else { return false }
    let command: Command? =
      switch screenAction {
      case .apply(let input, _): Command(for: input)
      case .perform(let command, _): command
      default: nil
      }
    guard let command else { return false }
    race.perform(command)
    stack[stack.count - 1] = AnyComponent(race)
    return true
  }

  private mutating func dispatch(_ screenAction: ScreenAction) {
    if performInRace(screenAction) { return }
    switch screenAction {
    case .apply where isReadOnly, .perform where isReadOnly: problem(source.traits.cannotAct)
    case .apply(let input, let times): apply(input, times: times)
    case .perform(let command, let closest): if !self.sendFaults({ _ in closest.map { [$0] } }) { perform(command) }
    case .line(let line): performCommand(line)
    case .replaceRun(let source, let asks): replaceRun(from: source, asksBeforeLosing: asks)
    case .start(let settings, let note): start(settings, note: note)
    case .lines(let lines): performCommands(lines)
    case .remember(let line): if input.commandHistory.last != line { input.commandHistory.append(line) }
    case .seek(let event): seek(to: event)
    case .go(let bookmark): go(to: bookmark)
    case .compare(let branch): compare(branch: branch)
    case .followAdvice(let advice): follow(advice)
    case .follow(let found): follow(found)
    case .select(let node): focus.node = node
    case .openNodeMenu: if !isReadOnly { open(NodeMenuOverlay(focus.node, in: run)) }
    case .selectMessage(let number):
      panes.messages.select(number)
      focus.pane = .messages
    case .focus(let pane): focus.pane = pane
    case .turn(let stop): turn(toStop: stop)
    case .read(let step): read(step)
    case .pause: playback.play.isPlaying = false
    case .main(let action): perform(action)
    case .search(let text):
      input.searchText = text
      search(forward: true)
    case .push(let component): push(component)
    case .close: _ = stack.popLast()
    case .showNotice(let notice): self.notice = notice
    case .ask(let effect): effects.append(effect)
    }
  }
}
