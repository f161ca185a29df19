import TextFormats

/// What `fastraft open --check` prints for a trace.
package struct TraceReport {
  private let runs: [TraceRun]

  package init(_ runs: [TraceRun]) { self.runs = runs }

  package var hasViolation: Bool { runs.contains { $0.firstViolation != nil } }

  package var lines: [String] {
    guard runs.count > 1 else { return runs.flatMap { Self.lines(of: $0) } }
    var lines: [String] = []
    var coverage: [String] = []
    for (number, run) in runs.enumerated() {
      lines += ["Run \(number + 1): " + Self.summary(of: run)] + Self.findingLines(of: run)
      // Print the list of checks only when it changes, because the runs in a file usually report the same kinds of event.
      if Self.coverageLines(of: run) != coverage { lines += Self.coverageLines(of: run) }
      coverage = Self.coverageLines(of: run)
      lines.append("")
    }
    let failed: [String] = runs.indices.filter { runs[$0].hasFailed }.map { "\($0 + 1)" }
    return lines + ["\(runs.count { $0.firstViolation != nil }) of \(runs.count) runs break a rule."]
      + (failed.isEmpty ? [] : ["The test failed in run\(failed.count == 1 ? "" : "s") \(failed.joined(separator: ", "))."])
  }

  /// Returns the report for one run.
  ///
  /// - Parameter step: The number of an event whose violations are listed first, even before the main finding.
  package static func lines(of run: TraceRun, leadingWith step: Int? = nil) -> [String] {
    let current: [Finding] = run.findings.filter { $0.step == step && $0.certainty == .violation && $0 != run.mainFinding }
    let isLater: Bool = step != run.mainFinding?.step
    return (isLater ? current.flatMap { details(of: $0, in: run) + [""] } : []) + [summary(of: run)] + findingLines(of: run)
      + coverageLines(of: run)
  }

  private static func summary(of run: TraceRun) -> String {
    let size: String = "\(run.nodeCount) node\(run.nodeCount == 1 ? "" : "s"), \(run.stepCount) event\(run.stepCount == 1 ? "" : "s")"
    let verdict: String = run.firstViolation == nil ? "no violation found" : "VIOLATION"
    return oneLine(
      "\(run.title ?? run.location(of: 1).file): \(size): \(verdict)\(run.hasFailed && run.firstViolation == nil ? ", but the test failed" : "")"
    )
  }

  private static func findingLines(of run: TraceRun) -> [String] {
    var lines: [String] = []
    func add(_ heading: String, _ findings: [Finding], isDetailed: Bool) {
      if !findings.isEmpty {
        lines += ["", heading] + findings.flatMap { isDetailed ? details(of: $0, in: run) : [headline(of: $0, in: run)] }
      }
    }
    // A main finding that would not come first by its kind and position gets a heading of its own.
    let isReordered = run.mainFinding != (run.firstViolation ?? run.firstHint)
    let cause = isReordered ? run.mainFinding : nil
    func others(_ certainty: Finding.Certainty) -> [Finding] { run.findings.filter { $0.certainty == certainty && $0 != cause } }
    let suspicionHeading = "A possible earlier violation (the trace does not report enough to be sure):"
    if let cause {
      add("Likely cause of \(run.trouble):", [cause], isDetailed: true)
      add(cause.certainty == .violation ? "Other violations:" : "Violations:", others(.violation), isDetailed: false)
      add(suspicionHeading, others(.suspicion), isDetailed: true)
    } else {
      add("First step that breaks a rule:", Array(others(.violation).prefix(1)), isDetailed: true)
      add(suspicionHeading, others(.suspicion), isDetailed: true)
      add("Later violations, possibly caused by the first:", Array(others(.violation).dropFirst()), isDetailed: false)
    }
    add("Hints (no rule is broken, but this may be why the cluster is stuck):", others(.hint), isDetailed: true)
    add("Warnings:", others(.warning), isDetailed: true)
    if let (file, line, text) = run.failure { lines += ["", "The test failed:", oneLine("\(file):\(line): \(text)")] }
    if !run.stallSummary.isEmpty { lines += ["", "Since the last commit:"] + run.stallSummary.map { "  " + oneLine($0) } }
    return lines.isEmpty ? [] : lines + [""]
  }

  private static func headline(of finding: Finding, in run: TraceRun) -> String {
    let (file, line): (String, Int) = run.location(of: finding.step)
    return oneLine("\(file):\(line): \(finding.rule.rawValue): \(finding.text)")
  }

  package static func details(of finding: Finding, in run: TraceRun) -> [String] {
    [
      headline(of: finding, in: run), "  Line:   " + oneLine(run.sourceText(of: finding.step)), "  Rule:   " + finding.rule.statement,
      "  Lesson: fastraft lesson " + finding.rule.lesson,
    ]
  }

  private static func coverageLines(of run: TraceRun) -> [String] {
    let skipped: [SkippedCheck] = run.skippedChecks
    let checked: [TraceRule] = TraceRule.allCases.filter { rule in rule.isChecked && !skipped.contains { $0.rule == rule } }
    return ["Checked: " + (checked.isEmpty ? "nothing" : checked.map { $0.rawValue }.joined(separator: ", "))]
      + skipped.map { "Not run: \($0.rule.rawValue) (\($0.reason))" } + run.replay.coverageNotes.map(oneLine)
  }

  /// Replaces all whitespace with spaces, so that a value or name cannot break a line of the report.
  static func oneLine(_ text: String) -> String {
    String(String.UnicodeScalarView(text.unicodeScalars.map { $0.properties.isWhitespace ? " " : $0 }))
  }

  /// Returns the report as JSON. `problems` holds the error messages for damaged lines.
  package func json(problems: [String]) -> String {
    JSONText.object([
      ("ok", "\(!hasViolation)"), ("runs", JSONText.array(runs.map(Self.json))),
      ("problems", JSONText.array(problems.map(JSONText.string))),
    ])
  }

  private static func json(of run: TraceRun) -> String {
    let findings: [String] = run.findings.map { (finding: Finding) -> String in
      let (file, line): (String, Int) = run.location(of: finding.step)
      return JSONText.object([
        ("rule", JSONText.string(finding.rule.rawValue)), ("certainty", JSONText.string(finding.certainty.rawValue)),
        ("file", JSONText.string(file)), ("line", "\(line)"), ("event", "\(finding.step)"), ("text", JSONText.string(finding.text)),
        ("statement", JSONText.string(finding.rule.statement)), ("lesson", JSONText.string(finding.rule.lesson)),
        ("main", "\(finding == run.mainFinding)"),
      ])
    }
    let skipped: [String] = run.skippedChecks.map {
      JSONText.object([("rule", JSONText.string($0.rule.rawValue)), ("reason", JSONText.string($0.reason))])
    }
    let failure: String? = run.failure.map {
      JSONText.object([("file", JSONText.string($0.file)), ("line", "\($0.line)"), ("text", JSONText.string($0.text))])
    }
    return JSONText.object([
      ("title", run.title.map(JSONText.string) ?? "null"), ("nodes", "\(run.nodeCount)"), ("events", "\(run.stepCount)"),
      ("findings", JSONText.array(findings)), ("notRun", JSONText.array(skipped)),
      ("failure", failure ?? "null"), ("stall", JSONText.array(run.stallSummary.map(JSONText.string))),
      ("notes", JSONText.array(run.replay.coverageNotes.map(JSONText.string))),
    ])
  }
}
