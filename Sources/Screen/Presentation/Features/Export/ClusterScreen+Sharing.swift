import Runs

extension ClusterScreen {
  /// Copies a link to the page, or a token that opens this state.
  mutating func share() {
    if let link = HostedScreen(self).pageLink { return perform([.ask(.copy(link)), .inform("Copied the link to this page.")]) }
    let token = solvedToken
    let address = pageAddress
    let ending = raceLinkEnding
    inSimulation { $0.share(solvedToken: token, address: address, linkEnding: ending) }
  }
}

extension SimulationState {
  /// Copies and shows a link to `address`, or without one a command line, that reproduces the current state.
  ///
  /// - Parameter solvedToken: The token to share instead, if the user has just solved an exercise.
  fileprivate func share(solvedToken: String?, address: String?, linkEnding: String) -> [ScreenAction] {
    do {
      let token: String = if let solvedToken { solvedToken } else { try ShareToken(run).text }
      let line = address.map { "\($0)#\(token)\(linkEnding)" } ?? "fastraft \(token)"
      return [.ask(.copy(line)), .open(ShareOverlay(line: line, isLink: address != nil, isSolution: solvedToken != nil))]
    } catch {
      return [.problem("\(error)")]
    }
  }
}
