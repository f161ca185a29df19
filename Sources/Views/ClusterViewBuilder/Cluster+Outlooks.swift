import ClusterView
import Explanations
import Raft
import Runs
import Simulation

extension Cluster {
  /// Gives each open count the outlook that a copy of the cluster shows for it.
  func addOutlooks(to tallies: inout [VoteTally]) {
    var places: [(tally: Int, option: Int)] = []
    var forecasts: [CountForecast] = []
    for (position, tally) in tallies.enumerated() where tally.outcome == .open && !tally.countsReports {
      for (place, option) in tally.options.enumerated() {
        guard let counter = tally.counter, let subject = subject(of: option, in: tally),
          let forecast = CountForecast(subject, at: counter, in: self)
        else { continue }
        places.append((position, place))
        forecasts.append(forecast)
      }
    }
    // A tally names the voters that it waits for only beside some that it will not get.
    let isHindered = places.contains { tallies[$0.tally].has(.unreachable) || tallies[$0.tally].has(.refused) }
    let rehearsed = CountForecast.rehearsed(forecasts, in: self, findsLateSupporters: isHindered) ?? []
    for (place, forecast) in zip(places, rehearsed) {
      var outlook = VoteTally.Outlook()
      outlook.isReached = forecast.isReached
      outlook.isReachedInFlight = forecast.isReachedInFlight
      outlook.supporters = forecast.supporters
      outlook.hasChoice = forecast.hasChoice
      outlook.fallsBack = forecast.fallsBack
      tallies[place.tally].options[place.option].outlook = outlook
    }
  }

  private func subject(of option: VoteTally.Option, in tally: VoteTally) -> CountForecast.Subject? {
    if let round = tally.readRound { return .read(round: round) }
    guard let index = tally.indexes?.upperBound else { return tally.counter.flatMap(running)?.role == .preCandidate ? .preVote : .election }
    if tally.proposer != nil { return .direct(index, tally.purpose == .fastTrack ? .fast : .classic) }
    return tally.purpose == .fastTrack ? option.content.map { .votes(index, $0) } : .acks(index)
  }
}
