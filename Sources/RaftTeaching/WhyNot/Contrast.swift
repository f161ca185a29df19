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
    let opening = "With all rules on, the same commands break nothing."
    // Without a rule the same facts are told more carefully, which is no difference.
    for event in 1...broken.eventCount where broken.record(of: event)?.facts != whole.run.record(of: event)?.facts {
      let here = Self.texts(of: event, in: broken)
      let there = event == whole.impossible ? [] : Self.texts(of: event, in: whole.run)
      let (own, other) = (here.first { !there.contains($0) }, there.first { !here.contains($0) })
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

  private static func texts(of event: Int, in run: Run) -> [String] { run.sentences(of: event).map(\.line) }
}
