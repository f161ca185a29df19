import Platform
import Trials

/// Runs TLC to validate traces against the specification.
struct ModelChecker {
  enum Verdict: Equatable {
    case accepted
    /// The specification doesn't allow the event at `line`. If `line` is past the end of the trace, no single event is at fault, and the
    /// trace as a whole violates `rule`.
    case refused(line: Int, rule: String)
    /// A field is missing or has the wrong type.
    case unreadable(line: Int)
  }

  private let jar: String

  /// Locates the TLC model checker.
  ///
  /// - Throws: ``Failure`` if TLC or Java is missing.
  init() throws {
    jar = ProcessInfo.processInfo.environment["FASTRAFT_TLC"] ?? ".build/tla2tools.jar"
    guard SystemFile.isDirectory(jar) == false else {
      throw Failure.unusable("\(jar): no such file; set FASTRAFT_TLC to the path of TLC's tla2tools.jar")
    }
    _ = try Subprogram.run("java", ["-version"])
  }

  /// Runs TLC on the traces and returns a verdict for each, in order.
  func verdicts(of traces: [FullStateTrace]) throws -> [Verdict] {
    if traces.isEmpty { return [] }
    let lines = try output(for: traces).split(separator: "\n")
    var found = Dictionary(lines.compactMap(Self.verdict)) { first, _ in first }
    if let trace = Self.lastValue(of: "trace", in: lines), let line = Self.lastValue(of: "at", in: lines) {
      found[trace] = .unreadable(line: line)
    }
    if found.isEmpty {
      throw Failure.unusable("TLC gave no verdict: \(lines.first { $0.contains("Error") } ?? lines.last ?? "no output")")
    }
    // TLC aborts at a line that it can't evaluate, so the remaining traces need another run.
    var others = try verdicts(of: traces.indices.filter { found[$0 + 1] == nil }.map { traces[$0] })[...]
    return traces.indices.map { found[$0 + 1] ?? others.removeFirst() }
  }

  private func output(for traces: [FullStateTrace]) throws -> String {
    try TemporaryDirectory.with { directory in
      for file in StateTraceSpecification.files + [("TraceData.tla", StateTraceModule.text(of: traces))] {
        try TextFile.writeNew("\(directory)/\(file.name)", file.text)
      }
      let java = ["-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xss64m", "-Xmx2g", "-Djava.io.tmpdir=\(directory)", "-cp", jar]
      let options = ["-deadlock", "-nowarning", "-difftrace", "-checkpoint", "0", "-metadir", "\(directory)/states"]
      return try Subprogram.run("java", java + ["tlc2.TLC"] + options + ["\(directory)/\(StateTraceSpecification.module)"]).output
    }
  }

  private static func verdict(in line: Substring) -> (trace: Int, Verdict)? {
    guard line.hasPrefix("\""), let words = line.split(separator: "\"").first?.split(separator: " ", maxSplits: 3), words.count > 1,
      let trace = Int(words[1])
    else { return nil }
    if words[0] == "accepted" { return (trace, .accepted) }
    guard words[0] == "refused", words.count == 4, let number = Int(words[2]) else { return nil }
    return (trace, .refused(line: number, rule: String(words[3])))
  }

  /// The variable's value in the last state that TLC prints after an error.
  private static func lastValue(of variable: String, in lines: [Substring]) -> Int? {
    let start = "/\\ \(variable) = "
    return lines.last { $0.hasPrefix(start) }.flatMap { Int($0.dropFirst(start.count)) }
  }
}
