import Narration
import Runs

extension HelpRow {
  /// A row for each word that `play until` knows for a happening.
  static let happenings: [HelpRow] = Happening.Kind.allCases.map { playing(until: Happening($0)) }

  /// The commands for a search that spells a happening, such as `truncated S3`.
  static func rows(spelledBy text: String, in run: Run) -> [HelpRow] {
    guard case .happened(let happening)? = (try? Expectation.parse(text, usage: ""))?.expectation else { return [] }
    // In `lost message`, the second word is no value.
    if let tag = happening.tag, run.requestID(named: tag) == nil { return [] }
    let shrinking = row("shrink", "Shrink to a short run in which", happening)
    let watching = row("watch", "From now on, stop when", happening)
    return [playing(until: happening), watching, row("find", "Find a schedule in which", happening), shrinking]
  }

  private static func playing(until happening: Happening) -> HelpRow { row("play until", "Play until", happening) }

  private static func row(_ command: String, _ start: String, _ happening: Happening) -> HelpRow {
    HelpRow(
      kind: .action([.line("\(command) \(happening)")]), section: "Stop when something happens", label: ":" + command.prefix { $0 != " " },
      text: "\(start) \(happening.clause())", note: ":\(command) \(happening)",
      detail: ":\(command) \(happening.kind.usage)\nStops when \(happening.kind.help).", keywords: "breakpoint")
  }
}
