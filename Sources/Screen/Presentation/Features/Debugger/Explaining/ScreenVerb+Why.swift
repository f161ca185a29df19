import Explanations
import Narration
import Runs

extension ScreenVerb {
  static var why: ScreenVerb {
    ScreenVerb(
      usage: "why [VALUE|NODE|index INDEX]", help: "Ask why a value is lost or waiting, a node does not lead, or an index is open."
    ) {
      $0.perform(answer(to: $1, $0.session, $0.context()))
      return true
    }.inSimulations.showingRun
  }

  /// Opens the view that answers a question. Without a subject, it is about the newest request that has no answer.
  private static func answer(to question: String, _ session: Session, _ context: RenderContext) -> [ScreenAction] {
    guard let run = session.run else { return [] }
    func open(_ subject: Account.Subject) -> [ScreenAction] {
      context.refusal(of: .whyNot) ?? [.open(WhyOverlay(about: subject, in: run, context))]
    }
    if question.isEmpty { return run.newestUnansweredRequest == nil ? [.main(.why)] : [.main(.whyNot)] }
    if let request = run.requestID(askedAbout: unquoted(question)) { return open(.request(request)) }
    do {
      switch try WhyQuestion(words: question.split(separator: " ").map { String($0) }, in: run) {
      case .event(let event, _): return WhyOverlay.open(at: event, in: run, context)
      case .notYet(let subject): return open(.goal(subject))
      }
    } catch { return [.problem(error.message)] }
  }
}
