import RaftSession
import RaftSimulation

extension WhyNot {
  /// What is said above ``wayTexts``, with what has to come first.
  public var waysTitle: String {
    let first = openingTexts
    if ways.first?.steps.isEmpty == true { return "\(Explainer.list(first)) would do it" }
    let title = choice.map { choice in
      let isOneOfEach = choice.count == choice.groups.count
      return (isOneOfEach ? "one of each line" : "any \(choice.count) of these \(choice.groups.count)") + " would do it: \(ways[0].outcome)"
    }
    let usual = ways.count == 1 ? "this would do it" : "any one of these would do it"
    return (first.isEmpty ? "" : "after \(Explainer.list(first)), ") + (title ?? usual)
  }

  /// What has to come first, as commands: `campaign 2`, `persist 2 twice`.
  private var openingTexts: [String] {
    var commands: [(text: String, count: Int)] = []
    for text in opening.map({ "\(Command(for: $0))" }) {
      if commands.last?.text == text { commands[commands.count - 1].count += 1 } else { commands.append((text, 1)) }
    }
    return commands.map { $0.text == "\(Command(for: .tick(nil)))" && $0.count > 1 ? "tick \($0.count)" : times($0.text, $0.count) }
  }

  /// The sets in words; where any so many of some steps do it, only the steps, and those that stand for each other in one line.
  public var wayTexts: [String] { choice.map { $0.groups.map { $0.map(\.text).joined(separator: ", or ") } } ?? ways.map(\.text) }

  /// Where the sets are all there are of one size that take at most one step of each of some groups: that size, and the groups.
  private var choice: (count: Int, groups: [[Step]])? {
    guard ways.count > 2, let size = ways.first?.steps.count, size > 1, ways.allSatisfy({ $0.steps.count == size }) else { return nil }
    var groups: [[Step]] = []
    var known: Set<Step> = []
    for step in ways.flatMap(\.steps) where known.insert(step).inserted {
      let partners = Set(ways.filter { $0.steps.contains(step) }.flatMap(\.steps))
      if let position = groups.firstIndex(where: { $0.allSatisfy { !partners.contains($0) } }) {
        groups[position].append(step)
      } else {
        groups.append([step])
      }
    }
    // How many sets of each size take at most one step of each group.
    var counts = [1] + Array(repeating: 0, count: size)
    for group in groups {
      for size in (1...size).reversed() { counts[size] += counts[size - 1] * group.count }
    }
    return counts[size] == ways.count ? (size, groups) : nil
  }

  /// What is said where no set of messages and writes is enough.
  public var noWay: String {
    let none = isComplete ? Self.noWay : "nothing was found that would do it"
    guard let wait else { return none }
    let end = "after \(counted(wait.ticks, "tick")) of all clocks \(wait.outcome), if \(wait.condition) meanwhile"
    return none + (wait.isEnough ? ", but time does: \(end)" : ", and time does not either: \(end)")
  }

  /// What is said where no set of messages and writes is enough, and all were tried.
  public static let noWay = "no message in flight and no waiting write can do it"

  /// Everything as lines of plain text.
  public var lines: [String] {
    var lines = [headline] + needs.map { "  \($0.text)" } + obstacles.map { "  \(nodeName($0.node)): \($0.text)" }
    if !hasHappened && !isOutOfQuestion { lines += ways.isEmpty ? [noWay] : [waysTitle] + wayTexts.map { "  \($0)" } }
    if !isComplete { lines.append("there are too many messages to try every set") }
    if let rule { lines.append(rule.citation) }
    return lines
  }
}

/// A command that is given several times: `persist 2 twice`, `persist 2 three times`.
func times(_ command: String, _ count: Int) -> String {
  let words = ["", " twice", " three times", " four times", " five times", " six times", " seven times", " eight times", " nine times"]
  return command + (words.indices.contains(count - 1) ? words[count - 1] : " (\(count) times)")
}
