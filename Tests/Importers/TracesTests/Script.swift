import Testing
import Traces

/// A short trace of three nodes, as statements separated by semicolons or lines. Besides the notation of ``expand(_:)``:
///
/// - `start`: all nodes print their empty state.
/// - `0 is leader 2 0 5`: a `state` event with role, term, vote and, optionally, commit index.
/// - `0>1 A term:1`: a message that is sent and received. `0/1` is only sent. See ``types``.
/// - `elect 0 2`: node 0 wins term 2 with all votes.
/// - `@ 150`: the time of the following events.
/// - A leading `!` marks the line that the first finding must point to.
struct Script: ExpressibleByStringInterpolation, CustomTestStringConvertible, Sendable {
  private static let types: [Substring: String] = [
    "V": "RequestVote", "VR": "RequestVoteReply", "A": "AppendEntries", "AR": "AppendEntriesReply", "S": "InstallSnapshot",
    "SR": "InstallSnapshotReply", "P": "PreVote", "PR": "PreVoteReply",
  ]

  let testDescription: String
  private(set) var lines: [String] = []
  private(set) var markedLine: Int?
  private var time = ""

  init(stringLiteral text: String) {
    testDescription = String(text.suffix(160))
    add(text)
  }

  var text: String { lines.joined(separator: "\n") }

  private mutating func add(_ text: String) {
    for var statement in text.split(whereSeparator: { $0 == ";" || $0 == "\n" }).map({ $0.dropFirst($0.first == " " ? 1 : 0) }) {
      if statement.first == "!" {
        statement.removeFirst()
        markedLine = markedLine ?? lines.count + 1
      }
      let words = statement.split(separator: " ")
      let ends = words[0].split { $0 == ">" || $0 == "/" }
      if words[0] == "start" {
        for node in 0..<3 { add("\(node) is follower 0 -1 0; \(node) log from:1 entries:[]") }
      } else if words[0] == "@" {
        time = " time:\(words[1])"
      } else if words[0] == "elect" {
        let (node, term) = (words[1], words[2])
        add("\(node) is candidate \(term) \(node)")
        for voter in 0..<3 where "\(voter)" != node {
          add("\(node)>\(voter) V term:\(term); \(voter) is follower \(term) \(node); \(voter)>\(node) VR term:\(term) granted:true")
        }
        add("\(node) is leader \(term) \(node)")
      } else if words.count > 4 && words[1] == "is" {
        let commit = words.count > 5 ? " commit:\(words[5])" : ""
        lines.append("\(words[0]) state role:\"\(words[2])\" term:\(words[3]) vote:\(words[4])\(commit)\(time)")
      } else if ends.count == 2, words.count > 1, let type = Self.types[words[1]] {
        let id = lines.count + 1
        lines.append("\(ends[0]) send id:\(id) to:\(ends[1]) type:\"\(type)\"" + words.dropFirst(2).map { " " + $0 }.joined() + time)
        if words[0].contains(">") { lines.append("\(ends[1]) receive id:\(id)\(time)") }
      } else {
        lines.append(statement + (Int(words[0]) == nil ? "" : time))
      }
    }
  }

  func runs() throws -> [TraceRun] { try read(text).checked(isComplete: true).runs }

  /// Expects the findings, each as its rule and, unless it is a violation, its certainty.
  func expect(_ expected: [String], sourceLocation: SourceLocation = #_sourceLocation) throws {
    let found = try runs().flatMap { run in run.findings.map { (finding: $0, line: run.location(of: $0.step).line) } }
    let names = found.map { $0.finding.rule.rawValue + ($0.finding.certainty == .violation ? "" : " " + $0.finding.certainty.rawValue) }
    #expect(names == expected, "\(found.map(\.finding.text))", sourceLocation: sourceLocation)
    if let markedLine { #expect(found.first?.line == markedLine, sourceLocation: sourceLocation) }
  }
}

func times(_ count: Int, _ statements: (Int) -> String) -> String { (1...count).map(statements).joined(separator: "; ") }

/// Node 0 leads term 1, and has entries that no follower has yet.
func leading(entries: Int = 0) -> String {
  "start; elect 0 1" + (entries == 0 ? "" : "; " + times(entries) { "0 log from:\($0) entries:[{term:1,value:\($0)}]" })
}

/// The leader of term 1 sends its first entries to a follower, which accepts them.
func replicate(_ count: Int, to node: Int) -> String {
  "0>\(node) A term:1 prevIndex:0 prevTerm:0 entries:\(count) commit:0; "
    + times(count) { "\(node) log from:\($0) entries:[{term:1,value:\($0)}]" } + "; \(node)>0 AR term:1 success:true"
}

func heartbeat(to node: Int, after index: Int = 0, commit: Int = 0) -> String {
  "0>\(node) A term:1 prevIndex:\(index) prevTerm:\(min(index, 1)) entries:0 commit:\(commit); \(node)>0 AR term:1 success:true"
}
