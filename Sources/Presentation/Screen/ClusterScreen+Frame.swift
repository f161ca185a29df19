import Raft
import RaftExplanation
import RaftSimulation
import TerminalUI

extension ClusterScreen {
  /// Draws the screen. What clicks mean is remembered for the mouse.
  public mutating func frame(size: Size, glyphs: GlyphSet) -> CellBuffer {
    if keptPictures.names != names { forgetPictures() }
    keptPictures.names = names
    return names.render { currentFrame(size: size, glyphs: glyphs) }
  }

  private mutating func currentFrame(size: Size, glyphs: GlyphSet) -> CellBuffer {
    guard let motion, stack.isEmpty else { return picture(size: size, glyphs: glyphs) }
    // While a message travels, all else is as it was.
    let now = run
    run = motion.before
    defer { run = now }
    return picture(size: size, glyphs: glyphs)
  }

  private mutating func picture(size: Size, glyphs: GlyphSet) -> CellBuffer {
    var canvas = Canvas(size: size, glyphs: glyphs, keys: keyMap)
    let lowest = stack.lastIndex { $0.isWhole }
    var scene = scene()
    if lowest == nil { scene = drawMain(on: &canvas) }
    scene.glyphs = glyphs
    for position in (lowest ?? 0)..<max(stack.count, lowest ?? 0) { drawOnTop(position, scene, on: &canvas) }
    if stack.last?.isWhole == true, let notice {
      // What became of an export, say. The main screen, which would tell it, is hidden.
      canvas.write(StyledText(" " + notice.text, notice.role).padded(toColumns: size.width), row: size.height - 2, in: canvas.bounds)
    }
    drawKeyBar(scene, on: &canvas)
    hits = canvas.hits
    return canvas.buffer
  }

  /// Draws the panes and the lines around them.
  ///
  /// - Returns: what was drawn.
  private mutating func drawMain(on canvas: inout Canvas) -> Scene {
    let layout = ScreenLayout(
      size: canvas.buffer.size, nodeCount: run.nodeIDs.count, hasLesson: lesson != nil, isPresenting: presenter.isOn,
      hasMembership: !run.membership.isPlain, isASCII: !canvas.glyphs.hasHalfBlocks, isFlowLarge: isFlowLarge)
    var sight = sight(in: layout)
    if showsDiagram(layout) { sight.addMessages(of: run) }
    self.sight = sight
    let view = sight.view
    var scene = scene(sight)
    scene.glyphs = canvas.glyphs
    scene.layout = layout
    scene.travel = motion.map { Travel(message: $0.message, part: $0.part) }
    StatusLine(
      view: view, play: play, autoplay: autoplay, live: passage == nil ? liveText : "playing", isFollowing: run.isAtLiveHead,
      themeName: themeName, count: count,
      keys: keyMap
    ).draw(in: layout.status, on: &canvas)
    draw(.matrix, in: layout[.matrix], scene, on: &canvas)
    MembershipLine(members: view.members).draw(in: layout.membership, on: &canvas)
    if layout.kind == .tiny {
      drawSizeNotice(in: layout.notice, on: &canvas)
      return scene
    }
    drawLines(layout, view, on: &canvas)
    for pane in panes where pane != .matrix && (layout.kind != .compact || pane == shownTab) {
      draw(pane, in: layout[pane], scene, on: &canvas)
    }
    hasDiagram = showsDiagram(layout)
    if !layout.sequence.isEmpty { drawDiagram(scene, in: layout.sequence, on: &canvas) }
    if !layout.inspector.isEmpty { InspectorText(scene).draw(in: layout.inspector, on: &canvas) }
    return scene
  }

  /// The messages for a room that watches: nothing is pointed at.
  private func drawDiagram(_ scene: Scene, in rect: Rect, on canvas: inout Canvas) {
    let room = Panel("Messages").draw(in: rect, glyphs: canvas.glyphs, on: &canvas.buffer)
    TimeSpaceDiagram(scene).draw(in: room, on: &canvas)
  }

  private mutating func draw(_ pane: Pane, in rect: Rect, _ scene: Scene, on canvas: inout Canvas) {
    guard !rect.isEmpty else { return }
    var component = self[pane]
    var scene = scene
    scene.isFocused = pane == focus
    scene.circumstances.hideAll(but: type(of: component).sees)
    let source = sight.map {
      KeptPictures.Source(component: component, rect: rect, sight: $0.source, circumstances: scene.circumstances)
    }
    if let source, keptPictures.put(pane, from: source, on: &canvas) { return }
    keptPictures.drawingCount += 1
    let hitCount = canvas.hits.count
    canvas.owner = .pane(pane)
    component.draw(in: rect, on: &canvas, scene)
    canvas.owner = .main
    self[pane] = component
    // Who has learned something while drawing has not been drawn from it yet.
    if let source, component.isSame(as: source.component) {
      keptPictures.keep(pane, from: source, on: canvas, hits: canvas.hits[hitCount...])
    }
  }

  /// Whether there is a diagram of the messages. Below the text of a lesson there is one where the last picture had room for it.
  private func showsDiagram(_ layout: ScreenLayout) -> Bool {
    if !layout.sequence.isEmpty { return true }
    if layout.kind == .compact && shownTab == .lesson { return lesson?.hasDiagram == true }
    return !layout[.flow].isEmpty && (layout.kind != .compact || shownTab == .flow)
  }

  /// What is seen of the run: the same as in the last picture where nothing of it has changed.
  func sight(in layout: ScreenLayout) -> Sight {
    let source = Sight.Source(position: run.position, indexes: matrix.window(layout, indexLast: run.indexLast))
    return sight.flatMap { $0.source == source ? $0 : nil } ?? Sight(run, source)
  }

  /// How many times a pane had to be drawn, and was not put there as it had been.
  package var drawingCount: Int { keptPictures.drawingCount }

  /// Forgets what earlier pictures saw, so that the next one is drawn as if it were the first.
  package mutating func forgetPictures() {
    sight = nil
    keptPictures = KeptPictures()
  }

  /// The pane that a compact screen shows below the matrix.
  private var shownTab: Pane { panes.contains(tab) ? tab : .tally }

  /// Draws the lines between the panes.
  private func drawLines(_ layout: ScreenLayout, _ view: ClusterView, on canvas: inout Canvas) {
    let text = EventText(run: run, event: view.event, title: scenarioTitle, keys: keyMap, glyphs: canvas.glyphs)
    var explanation: [StyledText] = []
    switch layout.kind {
    case _ where isFlowLarge && layout.kind != .stage: break
    case .compact:
      drawTabs(in: layout.tabs, on: &canvas)
      explanation = text.explanation(width: layout.explanation.width - 2)
    case .stage:
      Banner(run: run, view: view).draw(in: layout.banner, on: &canvas)
      explanation = text.sentence(in: layout.explanation)
    default:
      LegendLine(links: view.links, keys: keyMap, isFast: run.settings.fastPath, hasSlowDisks: run.settings.hasSlowDisks)
        .draw(in: layout.legend, on: &canvas)
    }
    for (row, line) in explanation.enumerated() { canvas.write(line, row: row, column: 1, in: layout.explanation) }
    Timeline(run: run, keys: keyMap, hidesFuture: lesson != nil).draw(in: layout.timeline, on: &canvas)
    if let notice { canvas.write(StyledText(" " + notice.text, notice.role), row: 0, in: layout.notice) }
  }

  private func drawTabs(in rect: Rect, on canvas: inout Canvas) {
    var column = 1
    for pane in panes where pane != .matrix {
      let isActive = pane == tab
      let text = StyledText(" \(pane.title) ", isActive ? .tabActive : .tab, isActive ? .bold : [])
      canvas.write(text, row: 0, column: column, in: rect)
      canvas.hit(rect.columns(column, count: text.columns), .pane(pane))
      column += text.columns + 1
    }
    let hint = StyledText(keyName(of: .nextPane), .text, .bold) + StyledText(" next pane", .dim)
    canvas.write(hint, row: 0, column: column + 1, in: rect)
    canvas.hit(rect.columns(column + 1, count: hint.columns), .action(.nextPane))
  }

  private func drawSizeNotice(in rect: Rect, on canvas: inout Canvas) {
    let size = canvas.buffer.size
    let quit = "\(keyName(of: .leave)) quits"
    let forms = [
      "\(size.width)x\(size.height) is small: 80x24 shows all, \(quit)", "80x24 wanted, \(quit)", "needs 80x24; \(quit)", "80x24",
    ]
    canvas.write(StyledText(forms.first { $0.columns <= size.width } ?? "", .warning), row: 0, in: rect)
  }

  private mutating func drawOnTop(_ position: Int, _ scene: Scene, on canvas: inout Canvas) {
    canvas.owner = .top(position)
    var component = stack[position]
    if !component.isWhole {
      // What lies below steps back.
      canvas.buffer.restyle(canvas.bounds) { $0 = Style(.dim, on: $0.surface) }
      canvas.hit(canvas.bounds, .beside)
    }
    component.draw(in: canvas.bounds, on: &canvas, scene)
    stack[position] = component
    canvas.owner = .main
  }

  /// The last line: the keys of whatever has them.
  private func drawKeyBar(_ scene: Scene, on canvas: inout Canvas) {
    let help = KeyOffer(.help, label: "help")
    guard let top = stack.last else {
      if scene.layout?.kind == .stage, let rect = scene.layout?.hints {
        presenter.draw(in: rect, on: &canvas, autoplay)
      } else if let rect = scene.layout?.hints {
        canvas.drawKeyBar(pendingLetter?.offers ?? mainOffers(scene), last: pendingLetter == nil ? help : nil, in: rect)
      }
      return
    }
    guard canvas.bounds.width >= 40, canvas.bounds.height >= 12 else { return }
    let hasHelp = top.offers.contains { $0.actions == [.help] }
    canvas.drawKeyBar(
      top.offers.filter { $0.actions != [.help] }, last: hasHelp ? help : nil, in: canvas.bounds.row(canvas.bounds.height - 1))
  }

  /// What the keys do on the main screen: those of the pane that has the focus, then those that one needs next.
  private func mainOffers(_ scene: Scene) -> [KeyOffer] {
    let hasLeader = scene.view.leader != nil || !run.isAtHead
    let bindings = keyMap.bindings(in: focus)
      .filter { $0.hintRank != nil && $0.action != .help }
      .sorted { $0.rank(hasLeader: hasLeader) < $1.rank(hasLeader: hasLeader) }
    let offers = self[focus].offers
    let taken = offers.flatMap(\.actions)
    return offers + bindings.filter { !taken.contains($0.action) }.map { KeyOffer($0.action, label: $0.hint) }
  }
}

extension KeyBinding {
  /// The place of the hint; without a leader the key that makes one takes the place of the key that kills it.
  fileprivate func rank(hasLeader: Bool) -> Int {
    let rank = 2 * (hintRank ?? 0)
    guard !hasLeader, let kill = KeyBinding.table.first(where: { $0.action == .killLeader })?.hintRank else { return rank }
    return action == .campaign ? 2 * kill - 1 : action == .killLeader ? Int.max : rank
  }
}
