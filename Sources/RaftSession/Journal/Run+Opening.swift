import RaftSimulation

extension Run {
  /// Creates the cluster that the screen shows when it starts without a file: S1 leads, and nothing is in flight.
  package init(electedWith settings: ClusterSettings) {
    var settings: ClusterSettings = settings
    settings.dropsWhenDown = true
    self.init(settings: settings)
    apply(.campaign(1))
    _ = try? settle()
    // Start just after a tick. Otherwise the next tick falls inside the first proposal, and makes every node repeat its vote.
    apply(.tick(nil))
    while cluster.network.nextDeliverable != nil { stepForward() }
  }
}
