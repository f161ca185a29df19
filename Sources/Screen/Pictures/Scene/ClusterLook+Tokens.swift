import ClusterView
import Raft

// Which messages the stage's ring shows.
extension ClusterLook {
  /// The delivered messages that stay drawn. A lesson keeps only those that arrived during its page, once that has come to rest.
  func lastWave(of view: ClusterView, at moment: PictureMoment) -> [MessageView] {
    // While time passes, the last wave would come and go with every heartbeat.
    if moment.isPlaying { return [] }
    if view.messages.contains(where: { $0.status == .inFlight && !hiddenMessages.contains($0.number) }) { return [] }
    guard let stage, traits.keepsOutcomes else {
      guard let start = stage?.firstEvent else { return view.lastWave }
      return view.lastWave.filter { ($0.endedIn ?? 0) > start }
    }
    // The links' latencies need the same room.
    let showsLatencies = stage.linkMarks.contains { $0.kind != .loss }
    guard let start = stage.firstEvent, stage.isAtRest, !showsLatencies else { return [] }
    return view.lastArrivals.filter { ($0.endedIn ?? 0) > start && !stage.lateVotes.contains($0.number) }
  }

  /// Whether the links are free for labels. Messages need them more.
  func hasFreeLinks(in view: ClusterView) -> Bool { tokens(of: view, lastWave: []).isEmpty }

  /// The tokens to draw. Of the messages on a link, a token shows the one that is selected or pointed at, if there is one.
  func tokens(of view: ClusterView, lastWave: [MessageView]) -> [MessageToken] {
    var view = view
    if !hiddenMessages.isEmpty { view.messages.removeAll { hiddenMessages.contains($0.number) } }
    if let start = stage?.firstEvent { view.messages.removeAll { $0.status == .blocked && $0.sentIn <= start && !pointsAt($0) } }
    view.lostMessages.removeAll { stage?.showsLatestLoss == false || hiddenMessages.contains($0.number) }
    let busyLinks = lastWave.isEmpty ? [] : (view.messages + view.lostMessages).map { $0.link }
    view.messages += lastWave.filter { !busyLinks.contains($0.link) }
    var tokens = view.tokens
    guard selectedMessage != nil || !highlights.isEmpty else { return tokens }
    let preferred = view.messages.filter { $0.number == selectedMessage } + view.messages.filter(pointsAt)
    for (position, token) in tokens.enumerated() {
      if let message = preferred.first(where: { $0.link == token.message.link }) { tokens[position].message = message }
    }
    return tokens
  }
}
