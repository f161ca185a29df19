import Simulation

extension PlayCard {
  /// - Parameter network: Nil while the race has the network of the user's run.
  static func raceButtons(network: String?, isPlaying: Bool) -> [Button] {
    let actions = [
      Button(.propose, "Propose"), Button(.collide, "Collide"), Button(.crashLeader, "Crash leader"),
      Button(.network, network.map { "Network: \($0)" } ?? "Other network"), Button(.sweep, "When does it win?"),
      Button(.leaveRace, "Leave the race"),
    ]
    return actions + timeButtons(isPlaying: isPlaying)
  }

  static var sweepButtons: [Button] { [Button(.nextChart, "Next chart"), Button(.leaveRace, "Back to the race")] }
}
