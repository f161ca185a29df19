import ClusterView
import Raft
import Runs
import Simulation

/// Tells a step by where it ends: by what came of its last actions, or else by those actions.
struct StepEnding {
  private let step: StepFacts
  private let items: [NewsItem]
  /// The step's last actions in a row, if it has any.
  private let lastActions: ClosedRange<Int>?

  init(_ step: StepFacts, moments: [NewsItem]) {
    self.step = step
    items = moments
    let events = step.milestones.filter { $0.kind.isAction }.map { $0.event }
    lastActions = events.last.map { last in
      var first = last
      for event in events.reversed() where event == first - 1 { first = event }
      return first...last
    }
  }

  /// The moments, each with its standing.
  var moments: [NewsItem] {
    var moments = items
    for position in moments.indices where isOutdated(moments[position]) { moments[position].standing = .outdated }
    guard let lastActions else { return moments }
    let hasOutcome = moments.contains { $0.standing == .current && $0.event > lastActions.upperBound }
    let hasLoss = moments.contains { $0.kind == .loss && $0.event >= lastActions.lowerBound }
    for (position, item) in moments.enumerated() where item.standing == .current && item.kind != .violation {
      let givesWay = (item.kind.isAction && hasOutcome) || (item.kind == .request && hasLoss)
      guard givesWay || item.event < lastActions.lowerBound else { continue }
      moments[position].standing = item.kind == .request && areRequestsOver ? .outdated : .earlier
    }
    return moments
  }

  private var areRequestsOver: Bool {
    let requests = step.cluster.requestHistory.records.reversed().prefix { $0.event > step.start }
    return requests.allSatisfy { $0.commit != nil || $0.answer != nil || $0.loss != nil }
  }

  private func isOutdated(_ item: NewsItem) -> Bool {
    let node = item.nodes.first.flatMap { step.cluster.running($0) }
    switch item.kind {
    case .crash: return node != nil
    case .restart: return node == nil
    case .election: return node?.role != .leader || node?.term != item.term
    case .stepDown: return node?.role == .leader
    case .splitVote, .failedCandidacy:
      // The election that the user has started is the news.
      if case .campaign? = step.run.input(of: item.event) { return true }
      return items.contains { $0.kind == .election && $0.term ?? 0 > item.term ?? 0 }
    default: return false
    }
  }
}
