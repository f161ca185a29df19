import ClusterView

// Which columns a full board keeps while a run plays.
extension WaveStory {
  /// Least first.
  enum Worth: Comparable {
    /// It belongs to an earlier story, or to none.
    case old
    case middle
    /// It is still in flight, or has let a node answer its client.
    case recent
    /// It has replies that are still being counted.
    case count
    /// It has made a node win or commit.
    case outcome
    /// It has the proposal of another request of the story.
    case proposal
    /// The newest column has followed from it.
    case cause
    /// It has the proposal or the commit of the request that the headline is about.
    case subject
  }

  /// The event of the user's last request or fault or, if earlier requests were open then, of the first of those.
  var beginning: Int {
    let fault = traffic.notes.filter { [.crash, .restart, .cut, .heal].contains($0.kind) }.map { $0.event }.max() ?? 0
    let action = max(fault, view.requestDelays.last?.event ?? 0)
    let open = view.requestDelays.first { $0.isWaiting || $0.answerEvent ?? 0 > action }
    return min(open?.event ?? action, action)
  }

  func worth(of column: WaveColumn?) -> Worth {
    guard let column, column.rank != .aside else { return .old }
    // After an election, the headline returns to the request that has waited for it.
    let subject = request ?? view.requestDelays.last { $0.isWaiting }
    if let subject, column.hasProposal(of: subject) || column.hasCommit(of: subject) { return .subject }
    let beginning = beginning
    if view.requestDelays.contains(where: { $0.event >= beginning && column.hasProposal(of: $0) }) { return .proposal }
    if column.start < beginning { return .old }
    if column.fans.flatMap({ $0.notes }).contains(where: { $0.kind == .election || $0.kind == .commit }) { return .outcome }
    if column.isInFlight { return column.fans[0].isReply ? .count : .recent }
    return column.fans.contains { $0.hasOutcome } ? .recent : .middle
  }
}

extension WaveColumn {
  fileprivate func hasProposal(of request: RequestDelays) -> Bool {
    fans.contains { !$0.isReply && $0.first.sentIn == request.event }
  }

  fileprivate func hasCommit(of request: RequestDelays) -> Bool {
    (notes + fans.flatMap { $0.notes }).contains { $0.kind == .commit && $0.event == request.commitEvent }
  }
}
