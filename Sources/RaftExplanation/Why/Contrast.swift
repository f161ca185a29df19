import RaftSession
import RaftSimulation

/// How a schedule that violates a safety property differs from the nearest one that does not.
struct Contrast {
  /// Longer runs take too long to replay for an explanation.
  private static let eventCountMax = 2_000
  /// How many of the last events are omitted, one at a time.
  private static let omissionsMax = 12

  let text: String
  /// The first event that differs.
  let divergence: Why.Cause?

  /// Replays the run with all rules on or, if that violates safety too, without one event. Nil if neither avoids the violation.
  init?(_ run: Run, brokenAt event: Int) {
    guard event <= Self.eventCountMax, !run.settings.isRecorded else { return nil }
    var broken = Run(settings: run.settings)
    let commands = (1...event).compactMap(run.input).map { input in
      defer { broken.act(input) }
      return broken.lastingCommand(for: input)
    }
    var settings = run.settings
    settings.mutants = []
    if !run.settings.mutants.isEmpty, let safe = Self.safeRun(commands, settings) {
      self.init(broken, safe)
      return
    }
    let needed = commands.indices.dropLast().suffix(Self.omissionsMax).last { position in
      Self.safeRun(Array(commands[..<position] + commands[(position + 1)...]), run.settings) != nil
    }
    guard let needed else { return nil }
    self.init(
      text: "Without event \(needed + 1), the same commands cause no violation.",
      divergence: Why.Cause(text: "\(commands[needed])", event: needed + 1))
  }

  private init(text: String, divergence: Why.Cause?) { (self.text, self.divergence) = (text, divergence) }

  private init(_ broken: Run, _ safe: (run: Run, impossible: Int?)) {
    let opening =
      "With all rules on, the same commands cause no violation" + (safe.impossible == nil ? "." : ", as far as they can be run.")
    var (one, another) = (Cluster(settings: broken.settings), Cluster(settings: safe.run.settings))
    for event in 1...broken.eventCount {
      let (record, counterpart) = (broken.input(of: event).map { one.apply($0) }, safe.run.input(of: event).map { another.apply($0) })
      if record?.facts == counterpart?.facts && one.network.sentCount == another.network.sentCount { continue }
      // A disabled rule changes the wording of the same facts, so both runs are described with the same settings.
      let (here, there) = (
        Self.texts(record, one) + Self.sent(one), event == safe.impossible ? [] : Self.texts(counterpart, one) + Self.sent(another)
      )
      let own = here.first { !there.contains($0) }
      let other = zip(there, Self.texts(counterpart, safe.run.cluster) + Self.sent(another)).first { !here.contains($0.0) }?.1
      guard let line = own ?? (other == nil ? nil : here.first) else { continue }
      let sides = [own.map { "Only in this run: \($0)." }, other.map { "Only with all rules on: \($0)." }].compactMap { $0 }
      self.init(
        text: ([opening, "The runs diverge at event \(event)."] + sides).joined(separator: " "),
        divergence: event < broken.eventCount ? Why.Cause(text: line, event: event) : nil)
      return
    }
    self.init(text: opening, divergence: nil)
  }

  /// Runs the commands that are possible and notes the first that is not. Nil if safety is violated.
  private static func safeRun(_ commands: [Command], _ settings: ClusterSettings) -> (run: Run, impossible: Int?)? {
    var run = Run(settings: settings)
    let impossible = commands.indices.filter { (try? run.perform(commands[$0])) == nil }
    return run.cluster.violations.isEmpty ? (run, impossible.first.map { $0 + 1 }) : nil
  }

  /// The messages sent in the last event, which no event line mentions.
  private static func sent(_ cluster: Cluster) -> [String] {
    cluster.network.messages.filter { $0.sentByEvent == cluster.eventCount }.map {
      "\(nodeName($0.sender)) sends \($0.message.kind) to \(nodeName($0.message.to))"
    }
  }

  private static func texts(_ record: EventRecord?, _ cluster: Cluster) -> [String] {
    guard let record else { return [] }
    return Explainer(cluster).explaining(record).sentences().map { sentence, _ in
      (sentence.node.map { "\(nodeName($0)) " } ?? "") + sentence.text
    }
  }
}
