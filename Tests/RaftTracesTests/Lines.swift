import RaftTraces

/// Reads events in a short notation: `0 state term:1 role:"leader"`. A line that does not start with a node is kept as it is.
func read(_ files: String...) throws -> TraceReader {
  var reader = TraceReader(files: files.indices.map { "f\($0)" })
  for (number, text) in files.enumerated() {
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false).map { line -> String in
      let words = line.split(separator: " ", maxSplits: 2)
      guard words.count >= 2, Int(words[0]) != nil else { return String(line) }
      let members = String(words.count == 3 ? words[2] : "").replacing(" ", with: ",")
      let quoted = members.replacing(#/(\w+):/#) { match -> String in "\"\(match.output.1)\":" }
      let fields = quoted.isEmpty ? "" : "," + quoted
      return #"@raft {"node":\#(words[0]),"event":"\#(words[1])"\#(fields)}"#
    }
    try reader.read(Array(lines.joined(separator: "\n").utf8), file: number)
    reader.finish(file: number)
  }
  return reader
}

/// Returns each finding as its line number and rule name, followed by `?` if the finding is uncertain.
func findings(_ text: String) throws -> [String] {
  try read(text).runs().flatMap { run in
    run.findings.map { "\(run.location(of: $0.step).line) \($0.rule.rawValue)\($0.certainty == .violation ? "" : "?")" }
  }
}
