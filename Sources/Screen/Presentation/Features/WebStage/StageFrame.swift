import ClusterView
import Pictures
import Runs
import Simulation
import TerminalUI

/// A frame of the web page's stage: the pictures as vectors, and everything else as a card.
struct StageFrame: ModeFrame {
  let plan: FramePlan
  private let isPlaying: Bool

  /// Returns nil if the screen is too small.
  init?(_ input: FrameInput) {
    let view = input.context.cluster
    let hasSummary = view.requestCount > ResultsPane.followedCountMax
    guard var layout = ScreenLayout(playStageOfSize: input.size, results: hasSummary ? .summary : .rows) else { return nil }
    // Until a client writes, the only tally is that of the first no-op.
    if view.requestCount == 0 { layout[.votes] = .empty }
    var look = StageLook.playing(hasLeader: view.leader != nil)
    look.showsSelection = input.session.selection.isChosen
    plan = FramePlan(layout: layout, look: look, allowsKeyHints: false, isOnPlayStage: true)
    isPlaying = input.session.playback.isRunning
  }

  func draw(on canvas: inout Canvas, _ context: RenderContext) {
    guard let run = context.source.run else { return }
    let headline = HeadlineText(context).headline
    var card = PlayCard(lead: headline.lead, detail: headline.detail)
    card.usesFastTrack = run.settings.fastPath ? run.cluster.fastProposalsOn : nil
    card.buttons = PlayCard.buttons(for: run, isPlaying: isPlaying)
    canvas.hosted.play = card
  }
}
