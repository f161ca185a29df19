import RaftSession
import RaftSimulation

/// How a schedule that breaks a safety property differs from the nearest one that does not.
struct Contrast {
  /// Longer runs are not done again for a reason.
  private static let eventCountMax = 2_000
  /// How many of the last events are left out in turn.
  private static let omissionsMax = 12

  /// The difference, in sentences.
  let text: String
  /// The first event that differs.
  let parting: Why.Cause?

  /// Does the same again with all rules on. Where that breaks too, it leaves out one event. Nil where neither helps.
  init?(_ run: Run, brokenAt event: Int) {
    guard event <= Self.eventCountMax, !run.settings.isRecorded else { return nil }
    var broken = Run(settings: run.settings)
    let commands = (1...event).compactMap(run.input).map { input in
      defer { broken.act(input) }
      return broken.lastingCommand(for: input)
    }
    var settings = run.settings
    settings.mutants = []
    if !run.settings.mutants.isEmpty, let whole = Self.wholeRun(commands, settings) {
      self.init(broken, whole)
      return
    }
    let needed = commands.indices.dropLast().suffix(Self.omissionsMax).last { position in
      Self.wholeRun(Array(commands[..<position] + commands[(position + 1)...]), run.settings) != nil
    }
    guard let needed else { return nil }
    self.init(
      text: "Without event \(needed + 1) the same commands break nothing.",
      parting: Why.Cause(text: "\(commands[needed])", event: needed + 1))
  }

  private init(text: String, parting: Why.Cause?) { (self.text, self.parting) = (text, parting) }

  private init(_ broken: Run, _ whole: (run: Run, impossible: Int?)) {
    let opening = "With all rules on, the same commands break nothing" + (whole.impossible == nil ? "." : ", as far as they are possible.")
    var (one, another) = (Cluster(settings: broken.settings), Cluster(settings: whole.run.settings))
    for event in 1...broken.eventCount {
      let (record, counterpart) = (broken.input(of: event).map { one.apply($0) }, whole.run.input(of: event).map { another.apply($0) })
      if record?.facts == counterpart?.facts && one.network.sentCount == another.network.sentCount { continue }
      // Without a rule the same facts are told more carefully. So both are compared in the words of one teller.
      let (here, there) = (
        Self.texts(record, one) + Self.sent(one), event == whole.impossible ? [] : Self.texts(counterpart, one) + Self.sent(another)
      )
      let own = here.first { !there.contains($0) }
      let other = zip(there, Self.texts(counterpart, whole.run.cluster) + Self.sent(another)).first { !here.contains($0.0) }?.1
      guard let line = own ?? (other == nil ? nil : here.first) else { continue }
      let sides = [own.map { "Only here: \($0)." }, other.map { "Only with all rules: \($0)." }].compactMap { $0 }
      self.init(
        text: ([opening, "The two runs part at event \(event)."] + sides).joined(separator: " "),
        parting: event < broken.eventCount ? Why.Cause(text: line, event: event) : nil)
      return
    }
    self.init(text: opening, parting: nil)
  }

  /// The run of the commands that are possible, and the number of the first that is not; nil where something breaks.
  private static func wholeRun(_ commands: [Command], _ settings: ClusterSettings) -> (run: Run, impossible: Int?)? {
    var run = Run(settings: settings)
    let impossible = commands.indices.filter { (try? run.perform(commands[$0])) == nil }
    return run.cluster.violations.isEmpty ? (run, impossible.first.map { $0 + 1 }) : nil
  }

  /// What has left the nodes in the last event. No line of the events tells of it.
  private static func sent(_ cluster: Cluster) -> [String] {
    cluster.network.messages.filter { $0.sentByEvent == cluster.eventCount }.map {
      "\(nodeName($0.sender)) sends \($0.message.kind) to \(nodeName($0.message.to))"
    }
  }

  private static func texts(_ record: EventRecord?, _ cluster: Cluster) -> [String] {
    guard let record else { return [] }
    return Explainer(cluster).telling(record).located().map { sentence, _ in
      (sentence.node.map { "\(nodeName($0)) " } ?? "") + sentence.text
    }
  }
}
