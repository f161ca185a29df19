import Raft
import Simulation
import TextFormats

/// Parses and formats the settings line at the top of a scenario or lesson, such as `cluster nodes=5 seed=7 fast prevote`.
package enum ScenarioSettings {
  /// All settings, in the order in which they are written to the settings line. The parser, the writer and the manual all use this table.
  package static let all: [ClusterOption] = basics + OptionalSetting.allCases.map { ClusterOption.flag(for: $0) } + details

  /// The settings that most users want, most useful first.
  package static let common: [ClusterOption] = [
    "nodes", "classic", "fast", "recommended", "prevote", "checkquorum", "slow-disks", "latency", "seed", "break",
  ].compactMap { name in all.first { $0.name == name } }

  /// The settings that a simulation can be given, with the common ones first.
  package static let ofSimulations: [ClusterOption] =
    common + all.filter { option in !(common.map { $0.name } + ["recorded", "ids"]).contains(option.name) }

  private static let basics: [ClusterOption] = [
    .number(
      "nodes", 1...ClusterSettings.nodeCountMax, { $0.nodeCount }, { $0.nodeCount = $1 }, isAlwaysWritten: true, "The number of voters."),
    .seed,
    .flag("fast", { $0.fastPath }, { $0.fastPath = $1 }, "Fast Raft. This is the default."),
    .flag("classic", { $0.fastPath }, { $0.fastPath = $1 }, sets: false, "Classic Raft, without the fast track."),
    .flag("prevote", { $0.preVote }, { $0.preVote = $1 }, "A node holds a pre-vote before it increases its term."),
    .flag("checkquorum", { $0.checkQuorum }, { $0.checkQuorum = $1 }, "A leader steps down when it loses contact with a quorum."),
    .flag(
      "volatile", { $0.isApplicationDurable }, { $0.isApplicationDurable = $1 }, sets: false,
      "After a crash the application restarts from the latest snapshot."),
    .flag("bootstrap", { $0.bootstrap }, { $0.bootstrap = $1 }, "The initial members are added by log entries."),
    .flag("slow-disks", { $0.hasSlowDisks }, { $0.hasSlowDisks = $1 }, "Writes are asynchronous: each completes in an event of its own."),
    .flag(
      "lease-reads", { $0.readsByLease }, { $0.readsByLease = $1 }, "Leaders serve reads at once, possibly stale. Needs `checkquorum`."),
    .flag("leads-when-removed", { $0.leadsWhenRemoved }, { $0.leadsWhenRemoved = $1 }, "A removed leader does not step down."),
    .flag(
      "yields", { $0.yieldsUnderContention }, { $0.yieldsUnderContention = $1 },
      "Proposers switch to the classic track while their proposals collide."),
    .recommended,
    .flag("tuned", { $0.options.isTuned }, { $0.options.isTuned = $1 }, "The next five settings together."),
  ]

  private static let details: [ClusterOption] = [
    .flag(
      "drop-when-down", { $0.dropsWhenDown }, { $0.dropsWhenDown = $1 },
      "Whatever is sent to a node while it is down is lost, even if the node restarts at once."),
    .flag("unfounded", { $0.isUnfounded }, { $0.isUnfounded = $1 }, "With `bootstrap`, each founder waits for the command `bootstrap`."),
    .flag(
      "vetoes", { $0.vetoesChanges }, { $0.vetoesChanges = $1 },
      "The application rejects a committed change that makes a voter of a node that is not a learner."),
    .flag("recorded", { $0.isRecorded }, { $0.isRecorded = $1 }, "The run comes from recordings of real nodes."),
    .recordedIDs,
    .number("election", 2...1000, { $0.electionTicks }, { $0.electionTicks = $1 }, units: ticks, "The election timeout, in ticks."),
    .number("heartbeat", 1...999, { $0.heartbeatTicks }, { $0.heartbeatTicks = $1 }, units: ticks, "The heartbeat interval, in ticks."),
    .duration("tick", 1...60_000_000, { $0.tickMicroseconds }, { $0.tickMicroseconds = $1 }, "The length of a tick."),
    .duration(
      "latency", 0...60_000_000, { $0.latencyMicroseconds }, { $0.latencyMicroseconds = $1 }, "The minimum time that a message takes."),
    .duration(
      "jitter", 0...60_000_000, { $0.jitterMicroseconds }, { $0.jitterMicroseconds = $1 }, "The maximum random delay added to the latency."),
    .number(
      "learners", 0...ClusterSettings.nodeCountMax - 1, { $0.learnerCount }, { $0.learnerCount = $1 }, "The number of initial learners."),
    .number(
      "message", 0...1 << 30, { $0.messageBytesMax }, { $0.messageBytesMax = $1 }, units: bytes,
      "The maximum total size of the entries in one append, in bytes."),
    .number(
      "window", 1...1 << 16, { $0.limits.fastWindow }, { $0.limits.fastWindow = $1 },
      "How many indexes beyond the end of its log a node accepts fast proposals for."),
    .number(
      "proposals", 1...1 << 16, { $0.limits.fastProposalsMax }, { $0.limits.fastProposalsMax = $1 },
      "The maximum number of pending fast proposals per node."),
    .number(
      "repeats", 1...1 << 16, { $0.limits.fastVoteRepeatsMax }, { $0.limits.fastVoteRepeatsMax = $1 },
      "How many earlier votes a node resends with each fast vote, in case they were lost."),
    .number(
      "decide", 1...1000, { $0.limits.fastDecisionTicks }, { $0.limits.fastDecisionTicks = $1 }, units: ticks,
      "How many ticks a leader waits for a fast quorum."),
    .number(
      "resend", 1...1000, { $0.limits.fastRetransmitTicks }, { $0.limits.fastRetransmitTicks = $1 }, units: ticks,
      "How many ticks a node waits at least before it resends a fast proposal."),
    .number(
      "backoff", 1...1000, { $0.limits.fastBackOffTicksMax }, { $0.limits.fastBackOffTicksMax = $1 }, units: ticks,
      "The maximum backoff after contention, in ticks."),
    .number(
      "inflight", 1...1 << 16, { $0.limits.inflightMessagesMax }, { $0.limits.inflightMessagesMax = $1 },
      "The maximum number of unacknowledged appends per follower."),
    .number(
      "inflight-bytes", 0...1 << 30, { $0.limits.inflightBytesMax }, { $0.limits.inflightBytesMax = $1 }, units: bytes,
      "The maximum size of unacknowledged appends per follower, in bytes; 0 is unlimited."),
    .number(
      "uncommitted", 0...1 << 30, { $0.limits.uncommittedBytesMax }, { $0.limits.uncommittedBytesMax = $1 }, units: bytes,
      "The maximum size of a leader's uncommitted entries, in bytes; 0 is unlimited."),
    .mutants,
    .sites,
    .roundTrips,
    .rules,
  ]

  private static let ticks: [String] = ["ticks"]
  private static let bytes: [String] = ["bytes"]

  /// - Parameter rules: The rules if the line names none.
  package static func parse(_ line: String, rules: Release) throws(CommandSyntaxError) -> ClusterSettings {
    try parse(try Token.words(of: line), changing: .unnamed(rules: rules))
  }

  /// Applies the words of a `cluster` line to the settings of a simulation, and keeps those that they do not name. The user has typed
  /// the words, so a time needs a unit.
  package static func changing(_ former: ClusterSettings, by text: String) throws(CommandSyntaxError) -> ClusterSettings {
    let words = try Token.words(of: text)
    let line = words.first?.keyword == "cluster" ? words : [Token("cluster")] + words
    var start = former
    // As on the command line, the recommended mode has the fast track unless the same words say `classic`.
    if words.contains(where: { $0.keyword == ClusterOption.recommended.name }) { start.fastPath = true }
    let settings = try parse(line, changing: start, requiresUnits: true)
    if settings.isRecorded { throw CommandSyntaxError("a simulation cannot be \"recorded\"", expected: "other settings") }
    do throws(GivenState.Flaw) { try settings.given.check(in: settings) } catch {
      throw CommandSyntaxError(error.problem, expected: error.expected)
    }
    return settings
  }

  /// Returns whether a line starts with the name of a setting followed by `=`.
  static func isAssignment(_ words: [Token]) -> Bool {
    let start: String = words.prefix(2).compactMap { $0.keyword }.joined()
    guard let end: String.Index = start.firstIndex(of: "=") else { return false }
    return Keyword.match(String(start[..<end]), in: all.map { $0.name }) != nil
  }

  /// Parses cluster settings from the tokens of a whole line, including the leading `cluster`.
  static func parse(
    _ words: [Token], changing former: ClusterSettings, requiresUnits: Bool = false
  ) throws(CommandSyntaxError) -> ClusterSettings {
    // Quotes matter only around the names of sites.
    let hasSites = words.contains { $0.keyword?.contains(text: ClusterOption.sites.name) == true }
    var reader = TokenReader(words.dropFirst().map { hasSites ? $0 : Token($0.text) })
    reader.requiresTimeUnits = requiresUnits
    // In a list, 600,900 is two numbers.
    let hasList = words.contains { word in ["round", "recorded", "sites"].contains { word.keyword?.contains(text: $0) == true } }
    if !hasList { reader.joinThousands() }
    reader.split(at: "=,;:")
    var settings = former
    var seen: Set<String> = []
    while let word: String = reader.remainingWords.first {
      guard let option: ClusterOption = all.first(where: { reader.take($0.name) }) else {
        throw CommandSyntaxError(
          "unknown setting \(SourceText.excerpt(word))", expected: "a setting such as nodes=5, seed=1 or classic (see fastraft manual)",
          suggestion: Keyword.suggestion(for: word, in: all.map { $0.name }))
      }
      guard seen.insert(option.name).inserted else {
        let hint: String = option.name == "break" ? "; break=M4,M8 names several rules" : ""
        throw CommandSyntaxError("\(option.name) is given twice on one line", expected: "each setting once\(hint)")
      }
      try option.read(&reader, &settings)
    }
    if seen.isSuperset(of: ["fast", "classic"]) { throw CommandSyntaxError("fast and classic on one line", expected: "one of them") }
    if let setting: OptionalSetting = settings.options.needingCheckQuorum, !settings.checkQuorum {
      if seen.contains("checkquorum") {
        throw CommandSyntaxError("\(setting.declaration.name) with checkquorum off", expected: "checkquorum, which that setting depends on")
      }
      settings.checkQuorum = true
    }
    try validate(settings)
    return settings
  }

  /// Says how the times of a valid cluster line were read. Nil if each has a unit.
  static func readingOfBareTimes(in words: [Token]) -> String? {
    let start = ClusterSettings()
    guard (try? parse(words, changing: start, requiresUnits: true)) == nil, let settings = try? parse(words, changing: start) else {
      return nil
    }
    let times = all.filter { $0.usage.contains(text: "=TIME") }.compactMap { $0.text(settings) }
    return "a time without a unit is in microseconds" + (times.isEmpty ? "" : ", which gives " + times.joined(separator: " "))
  }

  private static func validate(_ settings: ClusterSettings) throws(CommandSyntaxError) {
    if settings.electionTicks <= settings.heartbeatTicks {
      throw CommandSyntaxError(
        "election=\(settings.electionTicks) is not longer than heartbeat=\(settings.heartbeatTicks)", expected: "a longer election timeout")
    }
    if settings.nodeCount + settings.learnerCount > ClusterSettings.nodeCountMax {
      throw CommandSyntaxError(
        "nodes=\(settings.nodeCount) plus learners=\(settings.learnerCount) is too many",
        expected: "at most \(ClusterSettings.nodeCountMax) together")
    }
    let ids: [NodeID] = settings.recordedIDs
    if !ids.isEmpty && (!settings.isRecorded || ids.count != settings.nodeCount || ids != Set(ids).sorted()) {
      throw CommandSyntaxError("ids conflicts with the other settings", expected: "recorded, and one ID for each node in ascending order")
    }
    for (name, count) in [("sites", settings.siteNames.count), ("round-trips", settings.latencyMatrix.count)] {
      if count == 0 || count == settings.nodeCount { continue }
      throw CommandSyntaxError("\(name) describes \(counted(count, "node")), not \(settings.nodeCount)", expected: "nodes=\(count)")
    }
    if settings.bootstrap && settings.learnerCount > 0 {
      throw CommandSyntaxError("bootstrap cannot create learners", expected: "no learners setting; add them later with: learner NODE")
    }
    if settings.isUnfounded && !settings.bootstrap {
      throw CommandSyntaxError("unfounded without bootstrap", expected: "bootstrap too, because no other cluster has founders")
    }
    if settings.readsByLease && !settings.checkQuorum {
      throw CommandSyntaxError("lease-reads without checkquorum", expected: "checkquorum too, because the lease depends on it")
    }
    let inflight: Int = settings.limits.inflightBytesMax
    let message: UInt64 = settings.messageBytesMax
    if inflight != 0 && UInt64(inflight) < message {
      throw CommandSyntaxError(
        "inflight-bytes=\(inflight) is less than message=\(message)", expected: "inflight-bytes=0, or at least \(message)")
    }
  }

  /// Formats the settings as a `cluster` line, omitting most of those that have their default value.
  package static func text(of settings: ClusterSettings) -> String {
    (["cluster"] + all.compactMap { $0.text(settings) }).joined(separator: " ")
  }
}

/// One setting of the `cluster` line.
package struct ClusterOption: Sendable {
  package let name: String
  /// The setting's syntax as shown in the manual, such as `nodes=1…9`.
  package let usage: String
  package let help: String
  /// Parses the tokens after the setting's name and stores the value in the settings.
  fileprivate let read: @Sendable (inout TokenReader, inout ClusterSettings) throws(CommandSyntaxError) -> Void
  /// Formats the setting for the `cluster` line, or returns nil to omit it.
  fileprivate let text: @Sendable (ClusterSettings) -> String?
}

extension ClusterOption {
  fileprivate typealias Getter<Value> = @Sendable (ClusterSettings) -> Value
  fileprivate typealias Setter<Value> = @Sendable (inout ClusterSettings, Value) -> Void

  /// A Boolean option. `name` or `name on` sets the field to `value`, and `name off` sets the opposite.
  fileprivate static func flag(
    _ name: String, _ get: @escaping Getter<Bool>, _ set: @escaping Setter<Bool>, sets value: Bool = true, _ help: String
  ) -> ClusterOption {
    ClusterOption(
      name: name, usage: name, help: help,
      read: { reader, settings throws(CommandSyntaxError) in
        set(&settings, reader.take("on") || !reader.take("off") ? value : !value)
      },
      text: { get($0) == value ? name : nil })
  }

  /// The flag of an optional setting. It is not written if `tuned` stands for it.
  fileprivate static func flag(for setting: OptionalSetting) -> ClusterOption {
    flag(setting.declaration.name, { $0.options.namedSeparately.contains(setting) }, { $0.options[setting] = $1 }, setting.declaration.help)
  }

  fileprivate static func number<Number: FixedWidthInteger & Sendable>(
    _ name: String, _ range: ClosedRange<Int>, _ get: @escaping Getter<Number>, _ set: @escaping Setter<Number>, units: [String] = [],
    isAlwaysWritten: Bool = false, _ help: String
  ) -> ClusterOption {
    let usual: Number = get(ClusterSettings())
    return ClusterOption(
      name: name, usage: "\(name)=\(range.lowerBound)…\(range.upperBound)", help: "\(help) Default: \(usual).",
      read: { reader, settings throws(CommandSyntaxError) in
        let expected: String = "\(name)=\(range.lowerBound) to \(name)=\(range.upperBound)"
        set(&settings, Number(try reader.number(expected, in: range, units: units)))
      },
      text: { isAlwaysWritten || get($0) != usual ? "\(name)=\(get($0))" : nil })
  }

  fileprivate static func duration(
    _ name: String, _ range: ClosedRange<UInt64>, _ get: @escaping Getter<UInt64>, _ set: @escaping Setter<UInt64>, _ help: String
  ) -> ClusterOption {
    let usual: UInt64 = get(ClusterSettings())
    return ClusterOption(
      name: name, usage: "\(name)=TIME", help: "\(help) Default: \(usual / 1000)ms.",
      read: { reader, settings throws(CommandSyntaxError) in
        let expected: String = "\(range.lowerBound) to \(range.upperBound) microseconds, or a unit as in \(name)=80ms"
        set(&settings, try reader.duration(expected, unit: 1, in: range))
      },
      text: { get($0) != usual ? "\(name)=\(withUnit(get($0)))" : nil })
  }

  private static func withUnit(_ microseconds: UInt64) -> String {
    if microseconds == 0 { return "0" }
    return microseconds.isMultiple(of: 1000) ? "\(microseconds / 1000)ms" : "\(microseconds)us"
  }

  /// It is never written, because its meaning may grow: the settings that it stands for are written instead.
  fileprivate static let recommended = ClusterOption(
    name: "recommended", usage: "recommended",
    help: "The settings of real nodes: `prevote`, `checkquorum`, `yields`, `tuned`, `direct`, `share-commit`, "
      + "`avoid-membership-stalls`, `move-losers`, `avoid-delays`, `keep-timer` and `rules=\(Release.current.name)`. "
      + "Later words override it.",
    read: { _, settings throws(CommandSyntaxError) in settings.adoptRecommended() },
    text: { _ in nil })

  fileprivate static let rules = ClusterOption(
    name: "rules", usage: "rules=VERSION",
    help: "The release whose fixes the nodes have. A new cluster has `rules=\(Release.current.name)`. "
      + "Default: \(Release.ofUnmarkedFiles.name).",
    read: { reader, settings throws(CommandSyntaxError) in
      guard let release = Release.ofClusterLines.first(where: { $0.name == reader.keyword }) else {
        throw reader.unexpected("rules=" + Release.ofClusterLines.map { $0.name }.joined(separator: " or rules="))
      }
      _ = reader.next()
      settings.rules = release
    },
    text: { $0.rules == .ofUnmarkedFiles ? nil : "rules=\($0.rules.name)" })

  fileprivate static let seed = ClusterOption(
    name: "seed", usage: "seed=NUMBER", help: "The seed for all random choices. Default: \(ClusterSettings().seed).",
    read: { reader, settings throws(CommandSyntaxError) in
      guard let seed = reader.keyword.flatMap({ UInt64.parse(grouped: $0) }) else {
        throw reader.unexpected("seed=0 to seed=\(UInt64.max)")
      }
      _ = reader.next()
      settings.seed = seed
    },
    text: { "seed=\($0.seed)" })

  fileprivate static let recordedIDs = ClusterOption(
    name: "ids", usage: "ids=ID,…", help: "The IDs of recorded nodes, if they are not numbered from 1.",
    read: { reader, settings throws(CommandSyntaxError) in
      repeat { settings.recordedIDs.append(try reader.nodeID()) } while reader.keyword.flatMap({ UInt64($0) }) != nil
    },
    text: { $0.recordedIDs.isEmpty ? nil : "ids=" + $0.recordedIDs.map { "\($0)" }.joined(separator: ",") })

  fileprivate static let sites = ClusterOption(
    name: "sites", usage: "sites=\"NAME\",…", help: "The name of each voter's site, in quotes.",
    read: { reader, settings throws(CommandSyntaxError) in
      settings.siteNames = []
      while !reader.isAtEnd && reader.keyword == nil { settings.siteNames.append(try reader.text("a site")) }
      if settings.siteNames.isEmpty { throw reader.unexpected("a name in double quotes for each node") }
    },
    text: { $0.siteNames.isEmpty ? nil : "sites=" + $0.siteNames.map(alwaysQuoted).joined(separator: ",") })

  fileprivate static let roundTrips = ClusterOption(
    name: "round-trips", usage: "round-trips=TIME,…",
    help: "The round trips between the voters, in the order 1-2, 1-3, 2-3, 1-4 and so on. They replace `latency`.",
    read: { reader, settings throws(CommandSyntaxError) in
      var matrix: [[UInt64]] = [[0]]
      repeat {
        var row: [UInt64] = []
        for peer in matrix.indices {
          let expected = "the round trip between S\(peer + 1) and S\(matrix.count + 1), such as 80ms"
          row.append(try reader.duration(expected, unit: 1, in: 0...60_000_000) / 2)
          matrix[peer].append(row[peer])
        }
        matrix.append(row + [0])
      } while reader.keyword?.unicodeScalars.first.map(ScalarScanner.isDigit) == true
      settings.latencyMatrix = matrix
    },
    text: { settings in
      let latencies: [UInt64] = settings.latencyMatrix.enumerated().flatMap { $1.prefix($0) }
      return latencies.isEmpty ? nil : "round-trips=" + latencies.map { withUnit(2 * $0) }.joined(separator: ",")
    })

  fileprivate static let mutants = ClusterOption(
    name: "break", usage: "break=RULE,…", help: "Switches safety rules off, to see what goes wrong without them.",
    read: { reader, settings throws(CommandSyntaxError) in
      settings.mutants = []
      while let mutant: Mutant = reader.keyword.flatMap(Mutant.named) {
        settings.mutants.append(mutant)
        _ = reader.next()
      }
      guard settings.mutants.isEmpty else { return }
      throw CommandSyntaxError(
        "unknown rule \(SourceText.excerpt(reader.keyword ?? ""))", expected: "a rule such as M8 (fastraft mutants --list)",
        suggestion: Keyword.suggestion(for: reader.keyword ?? "", in: Mutant.all.flatMap { [$0.name, $0.fault] }))
    },
    text: { $0.mutants.isEmpty ? nil : "break=\($0.mutants.names)" })
}
