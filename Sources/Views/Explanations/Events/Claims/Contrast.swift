import Raft
import Runs
import Simulation

/// A change to a run that would have avoided its violation of a safety property.
enum Contrast: Hashable, Sendable {
  /// Replaying the same commands with all rules enabled causes no violation. `isComplete` is false if some commands could not be replayed.
  case withAllRules(isComplete: Bool, divergence: RunDifference.Divergence?)
  case without(event: Int, command: String)

  /// The search for a safe variant is skipped if the violation occurs after this many events, because replaying would take too long.
  private static let eventCountMax: Int = 2_000
  /// The maximum number of events that the search tries to omit. It omits one at a time, working backwards from the violation.
  private static let omissionsMax: Int = 12

  /// Looks for a safe variant of the run, first by enabling all rules and then by omitting one event. Returns nil if neither avoids the
  /// violation.
  init?(_ run: Run, brokenAt event: Int) {
    guard event <= Self.eventCountMax, !run.settings.isRecorded else { return nil }
    let (broken, commands): (Run, [Command]) = Self.replay(run, upTo: event)
    if !run.settings.mutants.isEmpty, let safe = Self.safeRun(commands, run.settings.withAllRules) {
      let divergence = RunDifference(from: broken, to: safe.run.using(run.messageNames)).divergence(impossible: safe.impossible)
      self = .withAllRules(isComplete: safe.impossible == nil, divergence: divergence)
      return
    }
    let needed: Int? = commands.indices.dropLast().suffix(Self.omissionsMax).last { position in
      Self.safeRun(Array(commands[..<position] + commands[(position + 1)...]), run.settings) != nil
    }
    guard let needed else { return nil }
    self = .without(event: needed + 1, command: "\(commands[needed])")
  }

  /// Replays a run up to an event. Returns the replayed run, and its inputs as commands that do not depend on message numbers.
  static func replay(_ run: Run, upTo event: Int) -> (Run, [Command]) {
    var copy: Run = Run(settings: run.settings).using(run.messageNames)
    let commands: [Command] = (1...event).compactMap(run.input).map { input in
      defer { copy.apply(input) }
      return copy.stableCommand(for: input)
    }
    return (copy, commands)
  }

  /// Runs the commands, skipping any that fail, and returns the run and the number of the first failed command. Returns nil if the run
  /// violates safety.
  static func safeRun(_ commands: [Command], _ settings: ClusterSettings) -> (run: Run, impossible: Int?)? {
    var run = Run(settings: settings)
    let impossible: [Int] = commands.indices.filter { (try? run.perform(commands[$0])) == nil }
    return run.cluster.violations.isEmpty ? (run, impossible.first.map { $0 + 1 }) : nil
  }
}

extension ClusterSettings {
  var withAllRules: ClusterSettings {
    var settings: ClusterSettings = self
    settings.mutants = []
    return settings
  }
}
