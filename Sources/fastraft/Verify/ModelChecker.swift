import Platform
import RaftVerification

/// The model checker TLC, which holds traces against the specification.
struct ModelChecker {
  /// What TLC says of a trace.
  enum Verdict: Equatable {
    case accepted
    /// The rules do not allow the event of a line, counted from 1. Behind the last line the properties of the whole trace are judged.
    case refused(line: Int, rule: String)
    /// A line lacks a field, or has a value of another kind.
    case unreadable(line: Int)
  }

  private let jar: String

  /// - Throws: ``Failure`` where TLC or Java is missing.
  init() throws {
    jar = ProcessInfo.processInfo.environment["FASTRAFT_TLC"] ?? ".build/tla2tools.jar"
    guard SystemFile.isDirectory(jar) == false else {
      throw Failure.unusable("\(jar): no such file; expected the model checker TLC, whose file tla2tools.jar FASTRAFT_TLC names")
    }
    _ = try Subprogram.run("java", ["-version"])
  }

  /// A verdict for each trace.
  ///
  /// - Throws: ``Failure`` where TLC does not come to one.
  func verdicts(of traces: [FullTrace]) throws -> [Verdict] {
    if traces.isEmpty { return [] }
    let lines = try output(for: traces).split(separator: "\n")
    var found = Dictionary(lines.compactMap(Self.verdict)) { first, _ in first }
    if let trace = Self.lastValue(of: "trace", in: lines), let line = Self.lastValue(of: "at", in: lines) {
      found[trace] = .unreadable(line: line)
    }
    if found.isEmpty {
      throw Failure.unusable("TLC gives no verdict: \(lines.first { $0.contains("Error") } ?? lines.last ?? "it says nothing")")
    }
    // TLC ends at a line that it cannot evaluate, in the middle of the other traces.
    var others = try verdicts(of: traces.indices.filter { found[$0 + 1] == nil }.map { traces[$0] })[...]
    return traces.indices.map { found[$0 + 1] ?? others.removeFirst() }
  }

  private func output(for traces: [FullTrace]) throws -> String {
    try TemporaryDirectory.with { directory in
      for file in TraceSpecification.files + [("TraceData.tla", TraceModule.text(of: traces))] {
        try TextFile.writeNew("\(directory)/\(file.name)", file.text)
      }
      let java = ["-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xss64m", "-Xmx2g", "-Djava.io.tmpdir=\(directory)", "-cp", jar]
      let options = ["-deadlock", "-nowarning", "-difftrace", "-checkpoint", "0", "-metadir", "\(directory)/states"]
      return try Subprogram.run("java", java + ["tlc2.TLC"] + options + ["\(directory)/\(TraceSpecification.module)"]).output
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

  /// A variable in the last of the states that TLC prints after an error.
  private static func lastValue(of variable: String, in lines: [Substring]) -> Int? {
    let start = "/\\ \(variable) = "
    return lines.last { $0.hasPrefix(start) }.flatMap { Int($0.dropFirst(start.count)) }
  }
}
