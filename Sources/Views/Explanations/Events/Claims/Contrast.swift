import Raft
import Runs
import Simulation

/// The difference between a run that violates a safety property and a similar run that does not.
enum Contrast: Hashable, Sendable {
  /// The first event at which the unsafe run and the safe run differ. `here` is an event-log line that only the unsafe run has at that
  /// event, and `there` is one that only the safe run has.
  struct Divergence: Hashable, Sendable {
    var event: Int
    var here: String?
    var there: String?
  }

  /// Replaying the same commands with all rules enabled causes no violation. `isComplete` is false if some commands could not be replayed.
  case withAllRules(isComplete: Bool, divergence: Divergence?)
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
      let divergence: Divergence? = Self.divergence(broken, safe.run.using(run.messageNames), impossible: safe.impossible)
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

  private static func divergence(_ broken: Run, _ safe: Run, impossible: Int?) -> Divergence? {
    for event in 1...broken.eventCount {
      let own: EventRecord? = broken.record(of: event)
      let other: EventRecord? = event == impossible ? nil : safe.record(of: event)
      if own?.facts == other?.facts && own?.context.sent == other?.context.sent { continue }
      // The same fact is worded differently when a rule is disabled. To make the texts comparable, render the events of both runs with the
      // settings of the `broken` run.
      let here: [String] = texts(own, broken)
      let there: [String] = texts(other, broken)
      let divergence = Divergence(
        event: event, here: here.first { !there.contains($0) }, there: zip(there, texts(other, safe)).first { !here.contains($0.0) }?.1)
      if divergence.here != nil || divergence.there != nil { return divergence }
    }
    return nil
  }

  /// Runs the commands, skipping any that fail, and returns the run and the number of the first failed command. Returns nil if the run
  /// violates safety.
  static func safeRun(_ commands: [Command], _ settings: ClusterSettings) -> (run: Run, impossible: Int?)? {
    var run = Run(settings: settings)
    let impossible: [Int] = commands.indices.filter { (try? run.perform(commands[$0])) == nil }
    return run.cluster.violations.isEmpty ? (run, impossible.first.map { $0 + 1 }) : nil
  }

  /// Returns the event's lines in the event log, plus one line for each message that the event sent.
  static func texts(_ record: EventRecord?, _ run: Run) -> [String] {
    guard let record else { return [] }
    return run.lines(of: record).filter { $0.kind != .violation }.map { $0.sentence }
      + record.context.sent.map { "\(nodeName($0.link.from)) sends \(run.messageNames.name(of: $0.kind)) to \(nodeName($0.link.to))" }
  }
}

extension ClusterSettings {
  var withAllRules: ClusterSettings {
    var settings: ClusterSettings = self
    settings.mutants = []
    return settings
  }
}
