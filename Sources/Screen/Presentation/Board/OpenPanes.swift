import ClusterViewBuilder
import Explanations
import Narration
import Raft
import Runs
import Simulation
import TerminalUI

/// The panes and the views. They fill the screen while no mode does, and a mode may show some of them too.
struct OpenPanes: Sendable {
  var focus = Focus()
  var contents = Panes()
  var views = OpenViews()

  init(_ source: any EventSource) {
    // The recordings of real nodes do not say which entry belongs to which request.
    focus.hasResults = source.run.map { !$0.settings.isRecorded } ?? false
    focus.pane = source.traits.panes[0]
  }

  var keyHints: [KeyHintSpec] { contents.keyHints(of: focus.pane) }

  /// The view that has the keys.
  var focusedView: AnyDialog? { focus.isOnViews ? views.front : nil }

  var viewKeyHints: [KeyHintSpec] { focus.isOnViews ? views.keyHints : [] }

  /// Returns false if the dialog is not a view.
  mutating func open(view: AnyDialog) -> Bool {
    guard views.open(view) else { return false }
    focus.isOnViews = true
    focus.showsWelcome = false
    return true
  }

  mutating func focus(on slot: ViewSlot) {
    views.bringForward(slot)
    focus.isOnViews = true
  }

  /// Keeps the followed request up to date and its index in view, for as long as its life is open.
  mutating func keepFollowing(in session: inout Session) {
    guard var followed = session.followed.take(), let run = session.run else { return }
    let index = followed.index
    if views.contains(.life) && followed.update(for: run) {
      if followed.index != index { contents.logs.show(followed.index) }
      session.followed = followed
      return
    }
    if views.contains(.life) {
      session.notice = Notice(text: "Stopped following \(followed.life.name): this branch does not have that request.", kind: .information)
    }
    stopFollowing(in: &session)
  }

  mutating func stopFollowing(in session: inout Session) {
    session.followed = nil
    views.close(.life)
    contents.logs.show(nil)
  }

  mutating func layOutViews(
    of selection: Selection, hasKeys: Bool, for canvas: Canvas, over screen: () -> CellBuffer, _ context: RenderContext
  ) -> [ViewPicture] {
    guard !views.isEmpty, let layout = context.ui.layout else { return [] }
    // A number that is being typed may turn out to be a count, so the views keep their node.
    var context = context
    context.ui.selectedNode = selection.node
    return views.layOut(in: layout.views, hasKeys: hasKeys && focus.isOnViews, for: canvas, over: screen, context)
  }

  /// Adapts the state that depends on the layout, before anything is drawn.
  mutating func fit(to plan: FramePlan, _ playback: inout Playback, _ context: RenderContext) {
    if !plan.panes.isEmpty { playback.hasAnimatedPane = plan.shownPanes.contains { $0 == .cluster || $0 == .messages } }
    for pane in plan.shownPanes { contents.fit(pane, in: plan.layout[pane], context) }
  }

  mutating func followCursor(in session: inout Session) {
    if let subject = session.content.readOnly?.subject {
      contents.messages.select(subject.message)
      contents.logs.show(subject.index)
    }
    revalidateSelection(in: &session)
  }

  mutating func showNewest(in session: inout Session) {
    contents.events.showNewest()
    contents.results.showNewest()
    revalidateSelection(in: &session)
  }

  /// Replaces the selected message and node if they no longer exist.
  mutating func revalidateSelection(in session: inout Session) {
    if let run = session.run { contents.messages.revalidateSelection(run) }
    session.selection.revalidate(among: session.source.nodeIDs)
  }

  mutating func showSummary() {
    guard focus.hasResults else { return }
    contents.results.showSummary()
    focus.pane = .results
  }

  mutating func listEvents(of node: NodeID, in session: inout Session) {
    session.selection = Selection(node: node, isChosen: true)
    contents.events.list(only: node)
    if focus.pane != .events { focus.toggleEvents() }
    focus.isOnViews = false
  }

  mutating func select(message number: MessageNumber) {
    contents.messages.select(number)
    focus.pane = .messages
  }

  /// Answers a choice of the welcome, which stays for the user's return. Any other key but the help's dismisses it, and gives nil.
  mutating func leaveWelcome(by key: KeyEvent, in session: Session) -> [ScreenAction]? {
    guard focus.showsWelcome, key.isTyped, session.keys.action(for: key, in: focus.pane) != .help else { return nil }
    if key == .enter, let place = session.preferences.earlierPlaces.first { return [.ask(.open(path: place.path))] }
    if let command = WelcomePanel.command(for: key, keys: session.keys) { return [.lines([command])] }
    focus.showsWelcome = false
    return nil
  }

  /// Returns nil if the focused pane leaves the key to the global table.
  mutating func handle(_ key: KeyEvent, count: Int?, in session: Session, _ context: RenderContext) -> [ScreenAction]? {
    let action = context.keys.action(for: key, among: keyHints)
    // The view may hide the list, so the user must first see what the key would affect.
    if action != nil && focusedView != nil && (focus.list != nil || focus.pane == .results) {
      return [.focus(focus.pane), .inform("Switched to \(focus.pane.title). Press \(KeyName.text(key)) again.")]
    }
    if let refusal = action.flatMap(session.refusal) { return refusal }
    if focus.pane == .messages, let action, [.changeLook, .zoomIn, .zoomOut].contains(action) { focus.needsMessageList = true }
    let press = KeyPress(key: key, action: action, count: count)
    guard let actions = contents.handle(press, in: focus.pane, context) else { return nil }
    return action?.pausesAutoplay == true ? [.pauseAutoplay] + actions : actions
  }

  mutating func click(_ target: HitArea.Target, in pane: Pane, _ context: RenderContext) -> [ScreenAction] {
    var context = context
    context.ui.isFocused = pane == focus.pane
    return contents.click(target, in: pane, context)
  }

  /// Closes the enlarged messages, or leaves a pane that has taken the keys from a view. Returns nil if there is neither.
  mutating func closeFront(in session: Session) -> [ScreenAction]? {
    if focus.enlargesMessages {
      focus.toggleEnlargedMessages()
      return []
    }
    return views.isEmpty ? nil : [.clearNotice, .focus(session.source.traits.panes[0])]
  }

  /// Closes the place, except with Esc.
  func leave(by key: KeyEvent) -> [ScreenAction] {
    guard key == .escape else { return [.closePlace] }
    return focus.pane == .messages ? [.clearNotice, .focus(.cluster)] : [.clearNotice]
  }

  /// Answers a key that is bound to nothing in the focused pane.
  func actions(forUnbound key: KeyEvent, in session: Session) -> [ScreenAction] {
    let action = session.keys.action(for: key, in: .messages)
    if action == .drop, let node = session.content.simulation?.crashedNode {
      let hasLeftMessages = session.run?.messagesInFlight.contains { $0.sender == node } == true
      guard hasLeftMessages else { return [.inform("\(nodeName(node)) has left no messages to drop.")] }
      return [.perform(.drop(.all(MessagePattern(from: .id(node)))))]
    }
    if let action, let actions = turningToMessages(for: action, in: session) { return actions }
    return [.problem("\(KeyName.text(key)) does nothing here. Press \(session.keys.name(of: .help)) for help.")]
  }

  /// Focuses the messages for an action that works only there, and returns nil for any other. The
  /// action is not performed, so that the user can first see which message it would affect.
  func turningToMessages(for action: Action, in session: Session) -> [ScreenAction]? {
    let keys = session.keys
    guard let binding = keys.binding(of: action), binding.panes == [.messages], focus.pane != .messages else { return nil }
    if let refusal = session.refusal(of: action) { return refusal }
    let actsOnMessage = binding.group == .network
    if actsOnMessage && session.run?.messagesInFlight.isEmpty == true { return [.inform("Nothing is in flight.")] }
    let press = "\(keys.name(of: action)) again (\(binding.hint))"
    let choice = "Select one with \(keys.name(of: .rowDown)) or \(keys.name(of: .rowUp)), then press"
    return [.focus(.messages), .inform("Switched to Messages. \(actsOnMessage ? choice : "Press") \(press).")]
  }
}
