import Traces

/// Expands a short notation for an event: `0 state term:1 role:"leader"`. A line that does not start with a node is kept as it is.
func expand(_ line: some StringProtocol) -> String {
  let words = String(line).split(separator: " ", maxSplits: 2)
  guard words.count >= 2, Int(words[0]) != nil else { return String(line) }
  let members = (words.count == 3 ? words[2] : "").split(separator: " ").joined(separator: ",")
  // Quote each word that a colon follows.
  let quoted = members.split(separator: ":", omittingEmptySubsequences: false).reduce("") { (text: String, next: Substring) -> String in
    let key = String(text.reversed().prefix { $0.isLetter }.reversed())
    return text.isEmpty ? String(next) : "\(text.dropLast(key.count))\"\(key)\":\(next)"
  }
  return #"@raft {"node":\#(words[0]),"event":"\#(words[1])"\#(quoted.isEmpty ? "" : "," + quoted)}"#
}

/// Reads files whose lines are in the notation of ``expand(_:)``.
func read(_ files: String...) throws -> TraceReader {
  var reader = TraceReader(files: files.indices.map { "f\($0)" })
  for (number, text) in files.enumerated() {
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false).map(expand)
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
