import RaftExplanation
import RaftSimulation

extension ClusterScreen {
  /// A pane; the matrix in place of one that is not there.
  subscript(pane: Pane) -> any Component {
    get {
      switch pane {
      case .matrix: matrix
      case .lesson: lesson ?? matrix
      default: otherPanes[pane] ?? matrix
      }
    }
    set {
      switch newValue {
      case let newValue as MatrixPane: matrix = newValue
      case let newValue as LessonPane: lesson = newValue
      default: otherPanes[pane] = newValue
      }
    }
  }

  /// What components see of the state.
  func scene(_ sight: Sight? = nil, repeats: Int? = nil) -> Scene {
    let lastSight = self.sight.flatMap { $0.source.position == run.position ? $0 : nil }
    var scene = Scene(run: run, sight: sight ?? lastSight, selectedNode: selectedNode, keys: keyMap)
    scene.selectedMessage = otherPanes.values.lazy.compactMap(\.selectedMessage).first
    scene.title = scenarioTitle
    scene.liveLines = run.isAtLiveHead ? live?.lines : nil
    scene.isPlayingByItself = autoplay.isOn
    scene.isReadingOn = passage != nil
    scene.isQuestionOpen = passage == nil && lesson?.isAsking(run) == true
    scene.lessonProgress = lessonProgress
    scene.repeats = repeats
    scene.isPresented = presenter.isOn
    return scene
  }

  /// What a pane sees of the state.
  func scene(of pane: Pane) -> Scene {
    var scene = scene()
    scene.isFocused = pane == focus
    return scene
  }

  /// Keeps every cursor within what there is after a change.
  mutating func settle() {
    for pane in otherPanes.keys { otherPanes[pane]?.settle(run) }
    let nodes = run.nodeIDs
    if !nodes.contains(selectedNode) { selectedNode = nodes.first ?? 1 }
  }

  /// Something was done, or a person went to another event: panes show the newest again.
  mutating func showNewest() {
    for pane in otherPanes.keys { otherPanes[pane]?.showNewest() }
    settle()
  }

  /// Puts something on top.
  mutating func open(_ component: any Component) {
    var component = component
    if var prompt = component as? PromptOverlay {
      prompt.prepare(history: commandHistory, completer: Palette(themeNames: themeNames).completions)
      component = prompt
    }
    if component.isWhole { notice = nil }
    stack.append(component)
  }

  /// Carries out what a component asks for.
  mutating func carryOut(_ orders: [Order]) {
    for order in orders { carryOut(order) }
  }

  private mutating func carryOut(_ order: Order) {
    switch order {
    case .act(let input, let times): act(input, times: times)
    case .perform(let command, let closest): if !self.order({ _ in closest.map { [$0] } }) { perform(command) }
    case .line(let line): performCommand(line)
    case .replaceRun(let source, let asks): replaceRun(from: source, asksBeforeLosing: asks)
    case .lines(let lines): performCommands(lines)
    case .remember(let line): if commandHistory.last != line { commandHistory.append(line) }
    case .seek(let event):
      run.seek(to: event)
      settle()
    case .checkout(let branch):
      run.checkout(branch)
      settle()
    case .compare(let branch): compare(branch: branch)
    case .carryOut(let way, let opening): carryOut(way, opening: opening)
    case .follow(let found): follow(found)
    case .select(let node): selectedNode = node
    case .focus(let pane): focus = pane
    case .turn(let stop): turn(toStop: stop)
    case .read(let step): read(step)
    case .pause: play.isPlaying = false
    case .main(let action): perform(action)
    case .search(let text):
      searchText = text
      search(forward: true)
    case .open(let component): open(component)
    case .close: _ = stack.popLast()
    case .say(let notice): self.notice = notice
    case .ask(let effect): effects.append(effect)
    }
  }
}
