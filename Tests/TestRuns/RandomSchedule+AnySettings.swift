import RandomSchedules
import Simulation

extension RandomSchedule {
  /// A finished schedule with faults, whose seed also chooses the track and the optional settings.
  package static func withAnySettings(seed: UInt64) -> RandomSchedule {
    var options: OptionalSettings = []
    // Multiplying by an odd number spreads consecutive seeds over the combinations of settings.
    let bits = (seed &* 0x9E37_79B9_7F4A_7C15) >> 40
    for (position, setting) in OptionalSetting.allCases.enumerated() { options[setting] = bits >> position & 1 == 1 }
    // Moves need four other settings.
    if options[.moveLosers] && options[.direct] { options.isTuned = true }
    var schedule = RandomSchedule(seed: seed, fastPath: seed % 5 != 0, options: options)
    schedule.run(eventCount: 300)
    return schedule
  }
}
