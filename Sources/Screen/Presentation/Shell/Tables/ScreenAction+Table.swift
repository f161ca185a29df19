import ClusterViewBuilder
import Lessons
import Narration
import Raft
import Runs
import Simulation
import TerminalUI

extension ClusterScreen {
  /// Runs `act` as one step, which the talk then follows, an exercise reviews, and the headline tells.
  mutating func supervising<Result>(_ act: (inout ClusterScreen) -> Result) -> Result {
    let start = session.beginStep()
    let exercise = lesson?.reader.stop.exercise
    let before = exercise == nil ? nil : session.run
    let runNumber = replacementCount
    let wasOnSlide = isOnSlide
    if !isCovered { input.filePrompt = nil }
    let result = act(&self)
    session.endStep(reader: reader)
    let isSameRun = replacementCount == runNumber
    if isSameRun, let actions = talk?.followStep(from: start.place, wasOnSlide: wasOnSlide, in: &session) {
      perform(actions)
      if isOnSlide { session.presenter.forgetKeys() }
    }
    if let before, lesson?.reader.stop.exercise == exercise { perform(lesson?.review(since: before, in: &session) ?? []) }
    panes.keepFollowing(in: &session)
    if isSameRun { session.tellStep(from: start) }
    return result
  }

  mutating func perform(_ actions: [ScreenAction]) {
    for action in actions { dispatch(action) }
  }

  /// Hands an action to the part of the screen that it concerns.
  mutating func dispatch(_ action: ScreenAction) {
    if stack.isEmpty && race?.intercept(action, in: &session) == true { return }
    switch action {
    case .apply(let input, let times):
      let offersDrop = panes.focus.pane != .messages && lesson?.reader.attempt == nil
      step { $0.apply(input, times: times, offersDrop: offersDrop) }
      playOn()
    case .perform(let command, let fault):
      perform(session.perform(command, atRealNodes: fault))
      playOn()
    case .compare(let branch): inSimulation { $0.compare(branch: branch) }
    case .adopt(let revised):
      panes.stopFollowing(in: &session)
      perform(session.adopt(revised.run))
    case .finishCommand(let work): perform(session.finish(work.wrappedValue))
    case .finishOpening(let runner): show(runner.wrappedValue)
    case .followAdvice(let advice): inSimulation { $0.follow(advice) }
    case .holdElection(let commands):
      inSimulation { $0.holdElection(commands) }
      if traits.hasPlayButtons, let run = session.run { session.playback.playSequel(in: run) }
    case .follow(let found): inSimulation { $0.follow(found) }
    case .forgetUndone: session.content.simulation?.undone = []
    case .forgetEvents:
      clearCaches()
      perform(session.forgetEvents())

    case .replaceRun(let source, asksBeforeLosing: true): dispatch(session.confirmingLoss(.replaceRun(source, asksBeforeLosing: false)))
    case .replaceRun(.lesson(let name), _): openLesson(name)
    case .replaceRun(.scenario(let name), _): openScenario(name)
    case .start(let settings, let note):
      replace(with: Run(settings: settings))
      perform(GivenCommand.finish(note: note, in: &session))
    case .startCluster(let settings):
      let run = Start(newCluster: settings).run
      replace(with: run)
      session.playback.news.open(run)
      dispatch(.inform("Started a new \(settings.line)."))

    case .seek(let event): perform(session.visit(event))
    case .reach(let event): perform(session.reach(event))
    case .followRequest(let id): perform(context().refusal(of: .follow) ?? session.follow(request: id))
    case .findChange(let watch): perform([.pause, .pauseAutoplay] + ChangeSearchJob.start(watch, in: session.source))
    case .go(let place): perform(session.go(to: place))
    case .pause: session.playback.pause()
    case .rest: session.playback.rest()
    case .playMovement(let end): if let run = session.run { session.playback.startMovement(to: end, in: run) }
    case .pauseAutoplay: session.playback.autoplay.pause()
    case .resumeAutoplay: perform(session.resumeAutoplay())
    case .endAutoplay: session.playback.autoplay = Autoplay()
    case .search(let text): perform(session.search(for: text))
    case .showMatch(let search, let isForward): perform(session.showMatch(of: search, isForward: isForward))
    case .select(let node, let isChosen): session.selection = Selection(node: node, isChosen: isChosen)
    case .showNotice(let notice): session.notice = notice
    case .clearNotice: session.notice = nil
    case .refuseKey(let reason): input.refusal = Notice(text: reason, kind: .information)

    case .selectMessage(let number): panes.select(message: number)
    case .focus(let pane): panes.focus.pane = pane
    case .showSummary: panes.showSummary()
    case .followCursor: panes.followCursor(in: &session)
    case .showNewest: panes.showNewest(in: &session)
    case .read(let step): read(step)
    case .saveProgress: if lesson?.reader.record(in: &progress, origin: origin) == true { hasNewProgress = true }
    case .handIn(let student): perform(progress.handIn(as: student))
    case .returnToScript: returnToScript()
    case .startRace: race = RaceMode(in: &session)
    case .inRace(let action): if race != nil { perform(RaceController.handle(.enter, as: action, on: &self)) }
    case .leaveRace: if race.take() != nil { perform([.pause, .followCursor]) }

    case .key(let key): press(key)
    case .main(let action): perform(action)
    case .atNodes(let action, let nodes): perform(action, at: nodes)
    case .line(let line): Palette.run(typed: line, on: &self)
    case .lines(let lines): Palette.run(lines, on: &self)
    case .remember(let line, let prompt): input.remember(line, inPrompt: prompt)

    case .push(let dialog): if !panes.open(view: dialog) { stack.append(Palette.preparing(dialog, on: self)) }
    case .openNodeMenu: perform(ActionMenus.ofSelectedNode(context(), task: reader?.attempt?.task))
    case .keepForRetry(let prompt): perform(input.keep(filePrompt: prompt, after: session.notice))
    case .close: if stack.popLast() == nil { panes.views.closeFront() }
    case .interrupt: interrupt()
    case .export(let effect, let warning):
      session.content.simulation?.autosave.isSaving = false
      exportWarning = warning
      effects.append(effect)
    case .saveRun(let path, let text):
      session.content.simulation?.autosave.isSaving = true
      effects.append(.save(path: path, text: text))
    case .ask(let effect): effects.append(effect)
    }
  }

  mutating func open(_ dialog: some Dialog) { dispatch(.open(dialog)) }
  mutating func inSimulation(_ act: (inout Simulation) -> [ScreenAction]) { perform(session.inSimulation(act)) }

  /// Takes a step, which is animated if the user can see it.
  mutating func step(isWave: Bool = false, _ act: (inout Session) -> [ScreenAction]) {
    perform(isCovered ? act(&session) : session.animating(isWave: isWave, act))
  }
}
