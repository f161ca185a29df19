import Explanations
import Narration
import TerminalUI

// An account as the lines of a view.
extension Account {
  /// Only so many of the latest happenings are shown, to leave room for what would help.
  private static let pastCountMax: Int = 3
  /// The same for a request that has ended, whose past is most of the answer.
  private static let endedPastCountMax: Int = 6
  private static let marginWidth: Int = "Before  ".count

  var title: String {
    guard let diagnosis else { return "What became of it" }
    guard diagnosis.hasHappened else { return "Why not yet" }
    // An open fast track may still commit nothing.
    return diagnosis.subject == .fastTrack ? "Fast track" : "Already happened"
  }

  var pastLines: [DialogLine] {
    let texts: [StyledText] = past.suffix(diagnosis == nil ? Self.endedPastCountMax : Self.pastCountMax).map { happening in
      StyledText(happening.text.asSentence + ".") + StyledText(happening.event.map { "  event \($0)" } ?? "", .dim)
    }
    return Self.part("Before", texts)
  }

  /// Where the subject stands, and what would help.
  func standingLines(width: Int) -> [DialogLine] {
    let standing = StyledText(conclusion, .title, .bold) + StyledText(causes.map { " " + $0 }.joined())
    var help: [StyledText] = outlook.map { [StyledText($0)] } ?? []
    if let advice { help += Self.lines(of: advice, width: width - Self.marginWidth) }
    return Self.part("Now", [standing]) + Self.part("Next", help)
  }

  var evidenceLines: [DialogLine] {
    guard let diagnosis else { return [] }
    let details: [DialogLine] = diagnosis.details.map { .item(StyledText("  " + $0)) }
    let fates: [DialogLine] = diagnosis.fates.map { .reason(StyledText($0)) }
    let rule: [DialogLine] = diagnosis.rule.map { [.reason(StyledText($0.citation, .explanation))] } ?? []
    return [details, fates, rule].filter { !$0.isEmpty }.flatMap { [.blank] + $0 }
  }

  /// Lines with a name in the margin of the first.
  private static func part(_ name: String, _ texts: [StyledText]) -> [DialogLine] {
    texts.enumerated().map { position, text in
      let margin = StyledText((position == 0 ? name : "").padded(toColumns: marginWidth), .dim)
      return .paragraph(margin + DialogLine.markingCommands(in: text), hangingIndent: marginWidth)
    }
  }

  /// Lays out the commands so that none is split between lines, if it fits on one.
  private static func lines(of advice: WhyNot.Advice, width: Int) -> [StyledText] {
    var lines: [StyledText] = [StyledText("Run")]
    for command in advice.commands.map({ StyledText(command: $0) }) {
      if lines[lines.count - 1].columns + 2 + command.columns > width { lines.append(StyledText("   ")) }
      lines[lines.count - 1] += StyledText("  ") + command
    }
    return lines + [StyledText("Then \(advice.outcome).")]
  }
}
