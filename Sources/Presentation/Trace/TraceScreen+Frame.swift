import ClusterView
import Raft
import RaftTraces
import TerminalUI

extension TraceScreen {
  public mutating func frame(size: Size, glyphs: GlyphSet) -> CellBuffer {
    var canvas: Canvas = Canvas(size: size, glyphs: glyphs, keys: keyMap)
    var context: RenderContext = context(width: ScreenLayout.logsWidth(in: size))
    let needs: ScreenLayout.Requirements = ScreenLayout.Requirements(
      nodeCount: run.nodeCount, logRows: LogsDrawing.height(for: context.cluster), lowerPane: focus.lowerPane, isPresenting: isPresenting,
      enlargesMessages: focus.enlargesMessages)
    let layout: ScreenLayout = ScreenLayout(size: size, needs)
    (context.glyphs, context.layout) = (glyphs, layout)

    let file: String = title.split(separator: "/").last.map(String.init) ?? title
    let source: String =
      (runs.count > 1 ? "run \(runNumber + 1)/\(runs.count) " : "") + (run.title ?? file).cut(toColumns: 28, ellipsis: "…")
    StatusLine(
      view: context.cluster, event: step, eventCount: run.stepCount,
      mode: play.isPlaying ? "playing \(play.text)" : isLive ? "live" : "paused",
      isLive: isLive, count: input.count, seed: nil, source: source
    ).draw(in: layout.status, on: &canvas)
    for pane in Pane.allCases where !layout[pane].isEmpty {
      (canvas.owner, context.isFocused) = (.pane(pane), pane == focus.pane)
      panes[pane].draw(in: layout[pane], on: &canvas, context)
    }
    canvas.owner = .main
    if !layout.inspector.isEmpty { InspectorDrawing(view: context.inspector(isBrief: true)).drawPane(in: layout.inspector, on: &canvas) }
    if layout.kind == .tiny { canvas.drawSizeNotice(in: layout.notice) } else { drawLines(layout, context, on: &canvas) }
    for position in stack.indices { canvas.draw(overlay: &stack[position], at: position, context) }
    if let top = stack.last {
      canvas.drawKeyBar(of: top)
    } else {
      canvas.drawKeyBar(input.pendingLetter?.keyHints ?? footerKeyHints, last: KeyHintSpec(.help, label: "help"), in: layout.hints)
    }
    input.hits = canvas.hits
    return canvas.buffer
  }

  private func drawLines(_ layout: ScreenLayout, _ context: RenderContext, on canvas: inout Canvas) {
    canvas.drawPaneSummaries(context, layout, lowerPane: focus.enlargesMessages ? nil : focus.lowerPane)
    let headline: Headline = run.headline(at: step)
    Banner(text: headline.lead, role: headline.tone.role).draw(in: layout.banner, on: &canvas)
    HeadlineText(headline: headline, advice: "").draw(in: layout.headline, includesLead: layout.banner.isEmpty, on: &canvas)
    if !layout.timeline.isEmpty {
      Timeline(view: run.timeline(at: step, resolution: layout.timeline.width - 2)).draw(in: layout.timeline, on: &canvas)
    }
    // If there is no notice, show the line of the trace file that the current event came from.
    let line: StyledText =
      notice.map { StyledText(" " + $0.text, $0.role) }
      ?? (step == 0 ? StyledText() : StyledText(" \(run.location(of: step).line): \(run.sourceText(of: step))", .dim))
    canvas.write(line, row: 0, in: layout.notice)
  }

  private var footerKeyHints: [KeyHintSpec] {
    var keyHints: [KeyHintSpec] = [
      KeyHintSpec(.back, .forward, label: "step"), KeyHintSpec(.previousMilestone, .nextMilestone, label: "milestone"),
      KeyHintSpec(.why, label: "report"), KeyHintSpec(.inspect, label: "inspect"), KeyHintSpec(.search, label: "search"),
      KeyHintSpec(.nextPane, label: "pane"), KeyHintSpec(.clientHistory, label: "clients"), KeyHintSpec(.export, label: "export"),
      KeyHintSpec(.leave, label: "quit"),
    ]
    if runs.count > 1 { keyHints.insert(KeyHintSpec(.branches, label: "runs"), at: 3) }
    return keyHints
  }
}
