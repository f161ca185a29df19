import ArgumentParser
import RandomSchedules
import Runs
import Simulation
import Trials

/// `fastraft validate`: validates traces against the TLA+ specification.
struct ValidateCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "validate",
    abstract: "Validate state traces against the TLA+ specification with TLC.",
    usage: "fastraft validate <file> ... | fastraft validate --seeds <count> [--classic] [--break <rule>]",
    discussion: """
      Each file is a scenario, or a state trace written by fastraft run --trace-form full. TLC reports the first event that the \
      specification does not allow. TLC requires Java. Set FASTRAFT_TLC to the path of tla2tools.jar, unless that file is in \
      the .build directory.

      Exit status: 0 all traces are accepted; 1 a trace is rejected; 2 a file is unusable, or TLC is missing; 64 a bad argument.
      """)

  @Argument(
    help: ArgumentHelp("State traces, scenario files, or names of built-in scenarios.", valueName: "file"),
    completion: Completions.scenarios)
  var files: [String] = []

  @Option(
    name: .long,
    help: ArgumentHelp("Generate this many random schedules, as fastraft soak does, and validate them.", valueName: "count"))
  var seeds = 0

  @Option(name: .customLong("first-seed"), help: ArgumentHelp("The seed of the first random schedule.", valueName: "number"))
  var from: UInt32 = 1

  @Option(name: .long, help: ArgumentHelp("The number of events per schedule.", valueName: "count"))
  var events = 500

  @Flag(name: .long, help: "Use classic Raft in the random schedules.")
  var classic = false

  @OptionGroup var optional: OptionalSettingFlags<AllSettings>

  @Option(
    name: .long,
    help: ArgumentHelp(
      "Disable a rule of the protocol in the random schedules. To list the rules, run fastraft explore --mutants.", valueName: "rule"))
  var `break`: String?

  /// The number of trace lines to check in one run of TLC. Batching amortizes TLC's slow startup, and the limit bounds its memory use.
  private static let batchLineCount = 30_000

  func validate() throws {
    if seeds < 0 || files.isEmpty == (seeds == 0) {
      throw ValidationError("validate: expected files, or --seeds with a number of at least 1")
    }
    if !(1...100_000).contains(events) { throw ValidationError("--events \(events): expected a number from 1 to 100000") }
    if seeds == 0 && (classic || `break` != nil) { throw ValidationError("validate: --classic and --break require --seeds") }
    try optional.reject(if: classic, with: "--classic") { $0.needsFastTrack }
    try optional.reject(if: seeds == 0, with: "files, which have their own settings")
    if let name = `break` { try Mutant.requireKnown([name], option: "--break") }
  }

  func run() throws {
    let read = try files.map { (name: $0, trace: try FullStateTrace(named: $0)) }
    let checker = try ModelChecker()
    var totals = StateTraceTotals()
    var batch: [(name: String, trace: FullStateTrace)] = []
    let count = max(seeds, read.count)
    for position in 0..<count {
      batch.append(read.isEmpty ? trace(of: UInt64(from) + UInt64(position)) : read[position])
      if position + 1 < count && batch.reduce(0, { $0 + $1.trace.lines.count }) < Self.batchLineCount { continue }
      for (one, verdict) in zip(batch, try checker.verdicts(of: batch.map(\.trace))) {
        if let refusal = totals.add(one.trace, verdict) { try Output.line("\(one.name):\(refusal)") }
      }
      batch = []
    }
    for line in (read.isEmpty ? totals.eventLines : []) + [totals.summary] { try Output.line(line) }
    if totals.refusedCount > 0 { throw ExitCode(1) }
  }

  private func trace(of seed: UInt64) -> (name: String, trace: FullStateTrace) {
    let mutants = `break`.flatMap(Mutant.named).map { [$0] } ?? []
    // A state trace has one list of settings for all nodes.
    let schedule = SoakSeed(
      seed: seed, eventCount: events, fastPath: !classic, options: optional.options, isRecommended: optional.recommended, mutants: mutants,
      mayMixSettings: false
    ).schedule
    return ("seed \(seed)", FullStateTrace(settings: schedule.cluster.settings, inputs: schedule.inputs.prefix(events)))
  }
}
