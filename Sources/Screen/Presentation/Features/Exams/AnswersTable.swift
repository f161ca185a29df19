import Narration
import Raft
import Runs
import Simulation
import TerminalUI

/// Given logs as tiles that are coloured by term, each beside the votes that its node would get.
struct AnswersTable {
  private static let nameWidth: Int = 6
  private static let valueWidthMax: Int = 6
  private static let electionHeading: String = "next election"
  /// The lines of the dialog that are not logs.
  private static let otherLineCount: Int = 9

  private let answers: LogAnswers
  private let logs: [GivenState.Log]
  private let room: Size
  /// Bare numbers look like counts, but leave more room for the logs.
  private var namesVoters: Bool = true
  private var cellWidth: Int = 0
  /// The offsets that are drawn. A log that is too long loses its start.
  private var offsets: Range<Int> = 0..<0

  init(_ answers: LogAnswers, in room: Size) {
    self.answers = answers
    self.room = room
    logs = answers.settings.givenLogs
    let count = logs.map { $0.entries.count + $0.slots.count }.max() ?? 0
    let labelWidth = logs.flatMap { log in (0..<count).map { Self.label(at: $0, in: log).columns } }.max() ?? 1
    let narrowest = max(labelWidth, "\(count)".columns) + 1
    if narrowest * count > widthForLogs { namesVoters = false }
    let width: Int = widthForLogs
    cellWidth = (narrowest + 2) * count <= width ? narrowest + 2 : narrowest
    let shownCount = min(max(width / cellWidth, 1), count)
    let first = min(count - shownCount, (marks.values.flatMap { $0 }.min() ?? .max) - 1)
    offsets = first..<first + shownCount
  }

  private var widthForLogs: Int { room.width - Self.nameWidth - (answers.candidacies.map { election(of: $0).columns }.max() ?? 0) }

  private var marks: [NodeID: [Int]] { if case .impossible(_, let marks)? = answers.verdict { marks } else { [:] } }

  var lines: [DialogLine] {
    let indexes = offsets.map { StyledText("\($0 + 1)".padded(toColumns: cellWidth - 1, .center) + " ", .dim) }
    let heading = answers.isImpossible ? [] : [StyledText("  " + Self.electionHeading, .dim)]
    var lines = [DialogLine(kind: .tableHeader, cells: [StyledText("index".padded(toColumns: Self.nameWidth), .dim)] + indexes + heading)]
    let hasGaps = 2 * logs.count + Self.otherLineCount <= room.height
    for (position, log) in logs.enumerated() {
      let node = NodeID(position + 1)
      let name = StyledText((nodeName(node) + (offsets.lowerBound > 0 ? " …" : "")).padded(toColumns: Self.nameWidth), .text, .bold)
      let election = answers.candidacies.filter { $0.node == node }.map { self.election(of: $0) }
      lines.append(DialogLine(kind: .tableRow, cells: [name] + offsets.map { tile(at: $0, in: log, of: node) } + election))
      if let marked = marks[node], !marked.isEmpty {
        let pointers = offsets.map {
          StyledText((marked.contains($0 + 1) ? "^" : "").padded(toColumns: cellWidth - 1, .center) + " ", .error, .bold)
        }
        lines.append(DialogLine(kind: .tableRow, cells: [StyledText().padded(toColumns: Self.nameWidth)] + pointers))
      } else if hasGaps && position < logs.count - 1 {
        lines.append(DialogLine(kind: .spacer))
      }
    }
    return lines
  }

  private static func label(at offset: Int, in log: GivenState.Log) -> String {
    if offset < log.entries.count { return "t\(log.entries[offset].term)" }
    return log.value(at: offset).map { "(\($0.tag.cut(toColumns: valueWidthMax, ellipsis: "…")))" } ?? ""
  }

  private func tile(at offset: Int, in log: GivenState.Log, of node: NodeID) -> StyledText {
    let label = Self.label(at: offset, in: log).padded(toColumns: cellWidth - 1, .center)
    guard offset < log.entries.count else { return StyledText(label + " ", .selfApproved, .bold) }
    let colour = StyleRole.terms[Int((log.entries[offset].term.value - 1) % UInt64(StyleRole.terms.count))]
    return StyledText(label, colour, .reverse) + StyledText(" ")
  }

  private func election(of candidacy: LogAnswers.Candidacy) -> StyledText {
    let result = candidacy.canWin ? StyledText("  can win   ", .success, .bold) : StyledText("  cannot win", .dim)
    let voters = candidacy.voters.map { namesVoters ? nodeName($0) : "\($0)" }.joined(separator: " ")
    return result + StyledText("  votes: " + voters, candidacy.canWin ? .text : .dim)
  }
}
