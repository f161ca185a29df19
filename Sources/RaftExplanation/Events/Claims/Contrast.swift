import Raft
import RaftSession
import RaftSimulation

/// How a schedule that violates a safety property differs from the nearest one that does not.
enum Contrast: Hashable, Sendable {
  /// The first event at which two runs differ, and the first line that is unique to each.
  struct Divergence: Hashable, Sendable {
    var event: Int
    var here: String?
    var there: String?
  }

  /// `isComplete` is false if some commands cannot run in the replay.
  case withAllRules(isComplete: Bool, divergence: Divergence?)
  case without(event: Int, command: String)

  /// Longer runs take too long to replay for an explanation.
  private static let eventCountMax: Int = 2_000
  /// How many of the last events are omitted, one at a time.
  private static let omissionsMax: Int = 12

  /// Replays the run with all rules on or, if that violates safety too, without one event. Nil if neither avoids the violation.
  init?(_ run: Run, brokenAt event: Int) {
    guard event <= Self.eventCountMax, !run.settings.isRecorded else { return nil }
    var broken: Run = Run(settings: run.settings)
    let commands: [Command] = (1...event).compactMap(run.input).map { input in
      defer { broken.apply(input) }
      return broken.stableCommand(for: input)
    }
    var settings: ClusterSettings = run.settings
    settings.mutants = []
    if !run.settings.mutants.isEmpty, let safe = Self.safeRun(commands, settings) {
      self = .withAllRules(isComplete: safe.impossible == nil, divergence: Self.divergence(broken, safe.run, impossible: safe.impossible))
      return
    }
    let needed: Int? = commands.indices.dropLast().suffix(Self.omissionsMax).last { position in
      Self.safeRun(Array(commands[..<position] + commands[(position + 1)...]), run.settings) != nil
    }
    guard let needed else { return nil }
    self = .without(event: needed + 1, command: "\(commands[needed])")
  }

  private static func divergence(_ broken: Run, _ safe: Run, impossible: Int?) -> Divergence? {
    for event in 1...broken.eventCount {
      let (own, other): (EventRecord?, EventRecord?) = (broken.record(of: event), event == impossible ? nil : safe.record(of: event))
      if own?.facts == other?.facts && own?.context.sent == other?.context.sent { continue }
      // A disabled rule changes the wording of the same facts, so both runs are rendered with the same wording before they are compared.
      let (here, there): ([String], [String]) = (texts(own, broken), texts(other, broken))
      let divergence: Divergence = Divergence(
        event: event, here: here.first { !there.contains($0) }, there: zip(there, texts(other, safe)).first { !here.contains($0.0) }?.1)
      if divergence.here != nil || divergence.there != nil { return divergence }
    }
    return nil
  }

  /// Runs the commands that are possible and notes the first that is not. Nil if safety is violated.
  private static func safeRun(_ commands: [Command], _ settings: ClusterSettings) -> (run: Run, impossible: Int?)? {
    var run: Run = Run(settings: settings)
    let impossible: [Int] = commands.indices.filter { (try? run.perform(commands[$0])) == nil }
    return run.cluster.violations.isEmpty ? (run, impossible.first.map { $0 + 1 }) : nil
  }

  /// The lines of an event, and the messages that it sent.
  private static func texts(_ record: EventRecord?, _ run: Run) -> [String] {
    guard let record else { return [] }
    return run.lines(of: record).filter { $0.kind != .violation }.map(\.sentence)
      + record.context.sent.map { "\(nodeName($0.link.from)) sends \($0.kind) to \(nodeName($0.link.to))" }
  }
}
