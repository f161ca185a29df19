import ClusterView
import ClusterViewBuilder
import Raft
import RaftExplanation
import RaftLessons
import RaftRecording
import RaftSession
import RaftSimulation

extension ClusterScreen {
  /// Builds the read-only render context that is passed to components.
  func context(_ viewModel: CachedViewModel? = nil) -> RenderContext {
    let source = source
    var cached = cache.viewModel.flatMap { $0.key.position == CachedViewModel.Position(source) ? $0 : nil }
    // A key can bring up the messages, and the next one act on them, before another frame is drawn.
    if cached?.key.isOverview == true && !hidesMessagesIfCompact { cached = nil }
    var context = RenderContext(source, viewModel: viewModel ?? cached, selectedNode: focus.node, keys: keyMap)
    context.course = course
    context.answeredResults = cache.answeredResults
    context.ui.selectedMessage = panes.messages.selectedMessage
    context.ui.names = names
    context.ui.prefersNames = preferences.messageNames != nil
    context.ui.title = scenarioTitle
    if let live, let run = source.run, run.isAtLiveHead {
      context.ui.liveLines = live.lines
      context.ui.trackChoices = live.state.trackChoices(in: run, startingWith: focus.node)
    }
    let place = source.bookmark
    context.ui.isPlaying = playback.isRunning || playback.autoplay.isOn
    context.ui.isQuestionOpen = lesson?.hasOpenQuestion(at: place) ?? false
    context.ui.isInExercise = isInExercise
    context.ui.highlights = lesson?.highlights(at: place) ?? []
    if isOnStage, let lesson, let run = source.run {
      context.ui.stage = lesson.look(at: place, hasSelected: focus.hasSelectedNode)
      context.ui.hasSelectedNode = focus.hasSelectedNode
      context.ui.readouts = lesson.readouts(at: place)
      context.ui.selectedMessage = lesson.attempt?.selectedMessage(in: run)
    }
    if let message = source.subject?.message { context.ui.highlights = [.message(message)] }
    context.ui.lessonProgress = progress
    context.ui.isPresented = presenter.isOn
    context.ui.isAnimated = playback.isAnimated
    context.ui.showsKeyHints = !isExported
    context.ui.savedRunName = savedRunName
    context.stepNews = talk?.news(at: place, isMoving: playback.movement != nil) ?? playback.news.at(place)
    context.ui.restProgress = playback.scene(at: place)?.restProgress ?? 1
    return context
  }

  /// Whether the reader is working on an exercise, which staging and the forecast would solve for them.
  var isInExercise: Bool { lesson?.attempt?.isSolved == false }

  func context(of pane: Pane) -> RenderContext {
    var context: RenderContext = context()
    context.ui.isFocused = pane == focus.pane
    return context
  }

  /// Updates the selected node and message after the run has changed, in case they no longer exist.
  mutating func revalidateSelection() {
    if let run = simulatedRun { panes.messages.revalidateSelection(run) }
    let nodes = source.nodeIDs
    if !nodes.contains(focus.node) { focus.node = nodes.first ?? 1 }
  }

  /// Scrolls the event list to its newest line and revalidates the selections. Called after an action or after the cursor moves.
  mutating func showNewest() {
    panes.events.showNewest()
    panes.results.showNewest()
    revalidateSelection()
  }

  mutating func open(_ component: some Component) { push(AnyComponent(component)) }

  private mutating func push(_ component: AnyComponent) {
    var component = component
    if var prompt = component.unwrapped(as: PromptOverlay.self) {
      prompt.prepare(history: input.commandHistory, completer: Palette(themeNames: preferences.themeNames, course: course).completions)
      prompt.offersStaging = !isInExercise && simulatedRun?.isAtLiveHead == false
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
    case .apply(let input, let times): apply(input, times: times)
    case .perform(let command, let closest): if !self.sendFaults({ _ in closest.map { [$0] } }) { perform(command) }
    case .line(let line): performTyped(line)
    case .replaceRun(let source, let asks): replaceRun(from: source, asksBeforeLosing: asks)
    case .start(let settings, let note): start(settings, note: note)
    case .startCluster(let settings): startCluster(settings)
    case .startClusterOnceSaved(let settings): content.simulation?.autosave.nextCluster = settings
    case .lines(let lines): performCommands(lines)
    case .remember(let line): if input.commandHistory.last != line { input.commandHistory.append(line) }
    case .seek(let event): visit(event)
    case .go(let bookmark): go(to: bookmark)
    case .compare(let branch): inSimulation { $0.compare(branch: branch) }
    case .followAdvice(let advice): inSimulation { $0.follow(advice) }
    case .holdElection(let commands): inSimulation { $0.holdElection(commands) }
    case .follow(let found): inSimulation { $0.follow(found) }
    case .select(let node):
      focus.node = node
      focus.hasSelectedNode = true
    case .openNodeMenu:
      if let run = simulatedRun { dispatch(ActionMenus(run: run, context: context(), task: lesson?.attempt?.task).node(focus.node)) }
    case .selectMessage(let number):
      panes.messages.select(number)
      focus.pane = .messages
    case .focus(let pane): focus.pane = pane
    case .saveProgress: if lesson?.record(in: &progress, origin: origin) == true { hasNewProgress = true }
    case .handIn(let student): perform(progress.handIn(as: student))
    case .read(let step): read(step)
    case .pause: playback.pause()
    case .rest: playback.rest()
    case .playMovement(let end): if let run = simulatedRun { playback.startMovement(to: end, in: run) }
    case .pauseAutoplay: playback.autoplay.pause()
    case .endAutoplay: playback.autoplay = Autoplay()
    case .showNewest: showNewest()
    case .forgetUndone: content.simulation?.undone = []
    case .forgetEvents:
      marks = [:]
      playback.news = ShownNews()
      content.simulation?.history = ActionHistory()
      content.simulation?.autosave.unsavedCount = 0
      clearCaches()
      perform([.rest, .forgetUndone, .showNewest])
    case .main(let action): perform(action)
    case .atNodes(let action, let nodes): perform(action, at: nodes)
    case .key(let key): press(key)
    case .search(let text):
      input.searchText = text
      search(forward: true)
    case .push(let component): push(component)
    case .keepForRetry(let prompt): keepForRetry(prompt)
    case .close: _ = stack.popLast()
    case .showNotice(let notice): self.notice = notice
    case .clearNotice: notice = nil
    case .export(let effect, let warning):
      content.simulation?.autosave.isSaving = false
      exportWarning = warning
      effects.append(effect)
    case .ask(let effect): effects.append(effect)
    }
  }
}
