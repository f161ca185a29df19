import Lessons
import Runs

/// Generates command palette input: mostly well-formed commands whose nodes and numbers may be invalid, plus some nonsense.
enum CommandGenerator {
  private static let templates = [
    "propose N V", "put N V V", "read N V", "contend N V N V", "deliver I", "deliver all", "deliver all to N", "drop I", "drop all from N",
    "duplicate I", "hold I", "hold all", "release all", "reorder I first", "delay I by 20", "crash N", "crash N before write",
    "crash N after write", "crash all", "restart N", "restart all", "persist N", "apply N off", "apply N on", "cut N N", "cut N>N",
    "reconnect N N",
    "partition N N | N N", "isolate N", "heal", "campaign N", "transfer N", "forget-leader N", "tick I", "tick I at N", "step I",
    "step 3 at N",
    "play I", "settle", "settle", "fast off", "fast on", "snapshot N", "compact N", "compact N to I", "add N", "remove N", "learner N",
    "joint add N remove N", "joint add N remove N explicit", "leave", "expect leader N", "expect committed any V", "expect log N V",
    "caption V", "caption two words", "note V", "rules", "goto I", "branch V", "compare I I", "compare main", "explain quorum",
    "explain R10", "explain V",
    "gallery", "new", "new nodes=N", "new classic V", "direct", "direct on",
    "help", "legend", "mouse", "present", "autoplay", "open first-steps", "open contention", "open /nowhere", "open break-m4",
    "save V", "save \"\"", "export svg V", "export text V", "export asciicast V", "export jsonl V", "export mermaid V", "export shiviz V",
    "wait I", "skip I", "reapply", "shrink", "shrink recovered", "shrink lost V", "play until elected", "actions",
    "watch elected", "watch leader N", "watch off", "replay prevote", "replay classic", "replay nodes=N", "stall N",
    "find overwritten", "find elected N",
    "theme dark", "theme V", "V", "",
  ]
  private static let values = ["a", "b", "x1", "\"two words\"", "none", "\u{1B}[31m", "界", "~/x", "-1", "99999999999999999999", "\"", "S9"]

  static func line(_ random: inout SeededGenerator) -> String {
    if random.once(in: 12) { return verb(&random) }
    if random.once(in: 40) { return "lesson \(random.one(of: BuiltInLesson.all).name)" }
    if random.once(in: 40) { return "open \(random.one(of: BuiltInScenario.all).name)" }
    return random.one(of: templates).split(separator: " ", omittingEmptySubsequences: false).map { word in
      switch word {
      case "N": "\(random.number(random.once(in: 10) ? 0...12 : 1...5))"
      case "I": "\(random.number(random.once(in: 10) ? 0...3000 : 0...40))"
      case "V": random.one(of: values)
      case "N>N": "\(random.number(1...5))>\(random.number(1...5))"
      default: String(word)
      }
    }.joined(separator: " ")
  }

  /// Generates a simulator command with random, possibly invalid, arguments.
  private static func verb(_ random: inout SeededGenerator) -> String {
    let words = [
      "1", "2", "3", "9", "all", "but", "from", "to", "at", "leader", "MsgApp", "1>2", "2-3", "|", "on", "off", "by", "nth", "0", "x",
    ]
    return ([random.one(of: Verbs.all.map(\.name))] + (0...random.number(0...4)).map { _ in random.one(of: words) }).joined(separator: " ")
  }
}
