import Raft
import TerminalUI

/// Generates what the author of a talk does. Like ``ActionGenerator``, it never inspects the screen.
struct AuthorGenerator {
  var random: SeededGenerator
  private var wordCount: Int = 0

  init(random: SeededGenerator) { self.random = random }

  private mutating func word() -> String {
    wordCount += 1
    return WordWitness.word(wordCount)
  }

  /// A handwritten talk. Each `W` becomes a word.
  mutating func talk() -> String {
    let parts = [
      "propose 2 W\ncaption W\nnote W\n", "# W\nsettle\ncaption W\n", "repeat 3\n  propose 3 r # W\n  wait 20ms\nend\ncaption W\n",
      "wait 15ms # W\nwait 7ms\ncaption W\ncaption W\n", "expect leader 1 # W\n", "show race\ncaption W\n", "crash 5\n\n# W\nrestart 5\n",
      "repeat 2\nstep 3\ncaption W\nend\n", "propose 4 s to 2 3\nshow forecast\n",
    ]
    var text = "# W\ncluster nodes=5 seed=\(random.number(1...99)) fast rules=\(Release.current.name)\ncampaign 1\nsettle\n"
    for _ in 0..<random.number(2...6) { text += random.one(of: parts) }
    if random.once(in: 5) { text += "expect leader 4 # W\nsettle\ncaption W\n" }
    if random.once(in: 5) { text = text.replacing("caption ", with: "# ") }
    return text.replacing("propose 2 W", with: "propose 2 x").replacing(/W/) { _ in word() }
  }

  mutating func nextAction() -> MonkeyAction {
    let row = String(repeating: random.one(of: ["j", "k"]), count: random.number(0...4))
    switch random.number(1...40) {
    case 1...6: return .press([random.one(of: [.pageDown, .pageDown, .pageUp, .control("r")])])
    case 7...13: return .type(random.one(of: ["4x", "K", "p\n", "P", "}", "}}", "l", "3l", "h", "L", "3t", "G", "g", ".", "X", "v"]))
    case 14...18: return .type("\" \(word())\n")
    case 19...20: return .type(":\(random.one(of: ["caption", "note"])) \(word())\n")
    case 21: return .type(":note\n \(word())\n")
    case 22: return .type("\" \(word())")
    case 23...25: return .type(random.one(of: ["4x", "K", "p\n}"]) + ":reapply\n")
    case 26...27: return .type("#\(row)" + random.one(of: ["d", "\n", "r", "\" \(word())\n"]))
    case 28: return .type(random.one(of: [":replay prevote\n", ":replay classic\n", ":replay seed=3\n", ":shrink committed any x\n"]))
    case 29: return .type(random.one(of: ["F", "R"]) + "\" \(word())\n")
    case 30...31: return .type("u")
    case 32...34: return .type(":save talk.fastraft\n" + random.one(of: ["y", "y", "\n", "n"]))
    case 35: return .editFile(random.one(of: ["# ", "caption ", "note "]) + word() + "\n")
    case 36...37: return .type(":open talk.fastraft\n")
    case 38: return .reopen(random.number(0...3))
    case 39: return .type("q")
    default: return .kill
    }
  }
}
