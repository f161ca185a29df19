import Raft
import RaftExplanation
import RaftSimulation

/// The panes that always exist.
struct Panes: Sendable {
  var logs: LogsPane = LogsPane()
  var messages: MessagesPane = MessagesPane()
  var events: EventsPane = EventsPane()

  /// Accesses a pane's component. The lesson pane isn't stored here, so `.lesson` returns the logs pane.
  subscript(pane: Pane) -> any Component {
    get {
      switch pane {
      case .logs, .lesson: logs
      case .messages: messages
      case .votes: VotesPane()
      case .events: events
      case .cluster: ClusterPane()
      }
    }
    set {
      switch newValue {
      case let newValue as LogsPane: logs = newValue
      case let newValue as MessagesPane: messages = newValue
      case let newValue as EventsPane: events = newValue
      default: break
      }
    }
  }
}

extension ClusterScreen {
  subscript(pane: Pane) -> any Component {
    get { if pane == .lesson, let page = lesson.pane { page } else { panes[pane] } }
    set { if let page = newValue as? LessonPane { lesson.pane = page } else { panes[pane] = newValue } }
  }

  /// Builds the read-only render context that is passed to components.
  func context(_ viewModel: CachedViewModel? = nil, repeats: Int? = nil) -> RenderContext {
    let cached: CachedViewModel? = cache.viewModel.flatMap { $0.source.position == run.position ? $0 : nil }
    var context: RenderContext = RenderContext(run: run, viewModel: viewModel ?? cached, selectedNode: focus.node, keys: keyMap)
    context.selectedMessage = panes.messages.selectedMessage
    context.names = names
    context.prefersNames = preferences.messageNames != nil
    context.title = scenarioTitle
    context.liveLines = run.isAtLiveHead ? live?.lines : nil
    if run.isAtLiveHead, let live { context.trackChoices = live.trackChoices(in: run, startingWith: focus.node) }
    context.isAutoplayOn = playback.autoplay.isOn
    context.isLessonPlaying = lesson.playhead != nil
    context.isQuestionOpen = lesson.playhead == nil && lesson.pane?.isAsking(run) == true
    if let stop = lesson.pane?.stop, run.branch == 0, run.cursor == stop.event, playback.motion == nil {
      context.highlights = stop.highlights
    }
    context.lessonProgress = lesson.progress
    context.repeats = repeats
    context.isPresented = presenter.isOn
    return context
  }

  func context(of pane: Pane) -> RenderContext {
    var context: RenderContext = context()
    context.isFocused = pane == focus.pane
    return context
  }

  /// Updates the selected node and message after the run has changed, in case they no longer exist.
  mutating func settle() {
    panes.messages.settle(run)
    let nodes: [NodeID] = run.nodeIDs
    if !nodes.contains(focus.node) { focus.node = nodes.first ?? 1 }
  }

  /// Scrolls the event list to its newest line and revalidates the selections. Called after an action or after the cursor moves.
  mutating func showNewest() {
    panes.events.showNewest()
    settle()
  }

  mutating func open(_ component: any Component) {
    var component = component
    if var prompt = component as? PromptOverlay {
      prompt.prepare(history: input.commandHistory, completer: Palette(themeNames: preferences.themeNames).completions)
      component = prompt
    }
    if component.isFullScreen { notice = nil }
    stack.append(component)
  }

  /// Performs the actions that a component requested, in order.
  mutating func perform(_ screenActions: [ScreenAction]) {
    for screenAction in screenActions { dispatch(screenAction) }
  }

  private mutating func dispatch(_ screenAction: ScreenAction) {
    switch screenAction {
    case .apply(let input, let times): apply(input, times: times)
    case .perform(let command, let closest): if !self.sendFaults({ _ in closest.map { [$0] } }) { perform(command) }
    case .line(let line): performCommand(line)
    case .replaceRun(let source, let asks): replaceRun(from: source, asksBeforeLosing: asks)
    case .lines(let lines): performCommands(lines)
    case .remember(let line): if input.commandHistory.last != line { input.commandHistory.append(line) }
    case .seek(let event):
      run.seek(to: event)
      settle()
    case .checkout(let branch):
      run.checkout(branch)
      settle()
    case .compare(let branch): compare(branch: branch)
    case .applySolution(let way, let opening): applySolution(way, opening: opening)
    case .follow(let found): follow(found)
    case .select(let node): focus.node = node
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
    case .open(let component): open(component)
    case .close: _ = stack.popLast()
    case .showNotice(let notice): self.notice = notice
    case .ask(let effect): effects.append(effect)
    }
  }
}
