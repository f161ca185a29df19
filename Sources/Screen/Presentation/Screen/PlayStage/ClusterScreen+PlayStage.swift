import ClusterView
import Pictures
import Raft
import RaftSession
import RaftSimulation
import TerminalUI

// Free play in the web page: the pictures as vectors, and everything else as HTML.
extension ClusterScreen {
  /// Whether free play or a race is on the page's stage. A key that needs another pane brings up all of them.
  package var isOnPlayStage: Bool {
    guard hasPlayStage, preferences.prefersStage else { return false }
    return hasFullScreenMode || focus.pane == .logs || focus.pane == .results
  }

  /// Whether the user can choose between that stage and all the panes.
  package var hasPlayStage: Bool {
    guard isHosted, !isReadOnly, !presenter.isOn else { return false }
    return lesson == nil || hasFullScreenMode
  }

  private var hasFullScreenMode: Bool { stack.contains { $0.isFullScreen } }

  package mutating func showPlayStage(_ isShown: Bool) {
    preferences.prefersStage = isShown
    if isShown && lesson == nil { focus.pane = .logs }
  }

  /// Draws the stage, if it is showing and fits, and returns whether it did.
  mutating func drawPlayStage(_ context: inout RenderContext, on canvas: inout Canvas) -> Bool {
    guard isOnPlayStage, let run = simulatedRun else { return false }
    let hasSummary = context.cluster.requestCount > ResultsPane.followedCountMax
    guard var layout = ScreenLayout(playStageOfSize: canvas.buffer.size, results: hasSummary ? .summary : .rows) else { return false }
    // Until a client writes, the only tally is that of the first no-op.
    if context.cluster.requestCount == 0 { layout[.votes] = .empty }
    focus.isCompact = false
    var look = StageLook.playing(hasLeader: context.cluster.leader != nil)
    look.showsSelection = focus.hasSelectedNode
    context.ui.stage = look
    context.ui.layout = layout
    context.ui.isOnPlayStage = true
    var quiet = context
    quiet.ui.showsKeyHints = false
    drawPanes(layout, quiet, on: &canvas)
    let headline = HeadlineText(quiet).headline
    var card = PlayCard(lead: headline.lead, detail: headline.detail)
    card.usesFastTrack = run.settings.fastPath ? run.cluster.fastProposalsOn : nil
    card.buttons = PlayCard.buttons(for: run, isPlaying: playback.isRunning)
    canvas.hosted.play = card
    return true
  }

  /// Adds what only the screen knows to the card, once the dialogs have been drawn.
  func finishPlayCard(on canvas: inout Canvas) {
    if hasDialogControls(beside: canvas.hosted) { canvas.hosted.play?.buttons = [] }
    guard let notice = shownNotice, notice.kind != .command else { return }
    canvas.hosted.play?.notice = notice.text
    canvas.hosted.play?.isProblem = notice.kind == .problem
  }

  /// Handles a click on a picture of the stage.
  mutating func clickOnPlayStage(_ target: HitArea.Target) {
    switch target {
    case .node(let node): perform([.select(node), .openNodeMenu])
    case .cell(let node, let index): inform(LogsPane.describe(node, index, in: context().cluster))
    case .message(let number):
      guard let menu = simulatedRun.map({ ActionMenus(run: $0, context: context()).link(of: number) }) else { return }
      perform([.pause, menu])
    default: break
    }
  }
}
