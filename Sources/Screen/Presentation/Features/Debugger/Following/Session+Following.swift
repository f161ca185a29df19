import Narration
import Raft
import Runs

// Following one request.
extension Session {
  mutating func follow(request id: RequestLife.ID) -> [ScreenAction] {
    guard let run, let request = FollowedRequest(id, in: run) else {
      return [.problem("That request was refused at once, so there is nothing to follow.")]
    }
    followed = request
    return [.clearNotice, .open(WhyOverlay(lifeOf: id, in: run, context(nil, keys: keys)))]
  }

  func following(name: String) -> ScreenAction {
    if name.isEmpty { return .main(.follow) }
    guard let id = run?.requestID(named: name) else {
      return .problem("This branch has no request named ‘\(name)’. Press \(keys.name(of: .follow)) to choose one.")
    }
    return .followRequest(id)
  }

  /// Moves along the followed request's life. Returns nil if there is none.
  mutating func moveAlongLife(by count: Int) -> [ScreenAction]? {
    guard let followed else { return nil }
    var actions: [ScreenAction] = []
    for _ in 0..<min(abs(count), Self.lifeStepCountMax) {
      let next = count > 0 ? run.flatMap { followed.nextStep(in: $0) } : followed.life.steps.last { $0.event < cursor }?.event
      guard let next else { return actions + [.inform(endText(of: followed.life, isForward: count > 0))] }
      actions = [.clearNotice] + reach(next)
      // A violation has stopped the run on the way.
      if cursor != next { break }
    }
    return actions
  }

  private static let lifeStepCountMax: Int = 100

  private func endText(of life: RequestLife, isForward: Bool) -> String {
    guard isForward, life.pending != nil else { return "The life of \(life.name) has no \(isForward ? "later" : "earlier") step." }
    return
      "Nothing happens to it in \(FollowedRequest.simulatedCountMax) more events. Press \(keys.name(of: .whyNot)) to see what is missing."
  }
}
