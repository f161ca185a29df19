import Explanations
import Narration
import Runs
import TerminalUI

extension WhyOverlay {
  static let eventKey = OpeningKey(
    [.character("w")], .why, .view, "why", "Explain this event: its cause, the rule that applied and the values that were compared."
  ) { context in
    if let trace = context.source as? TraceSource { return [.open(TextOverlay(title: "Report", text: trace.report))] }
    return context.source.run.map { open(at: EventAnswer.subject(context), in: $0, context) } ?? []
  }

  static let standingKey = OpeningKey(
    [.character("W")], .whyNot, .view, "why not",
    "Explain why a value is lost or waiting, or what is blocking an election or the fast track."
  ) { context in
    guard let run = context.source.run else { return eventKey.screenActions(context) }
    if let refusal = context.refusal(of: .whyNot) { return refusal }
    guard context.isNodeNamed else { return [.open(WhyOverlay(aboutMostPressingIn: run, context))] }
    return [.open(WhyOverlay(about: .goal(.elect(context.ui.selectedNode)), in: run, context))]
  }
}
