import RaftExplanation
import RaftSimulation
import TerminalUI

/// What the marks mean, and which links and nodes are out.
struct LegendLine {
  let links: LinkView
  let keys: KeyMap
  /// Whether the cluster has the fast track; without it there are fewer marks.
  let isFast: Bool
  /// Whether entries can wait for a disk.
  let hasSlowDisks: Bool

  func draw(in rect: Rect, on canvas: inout Canvas) {
    let text = marks
    canvas.write(text, row: 0, in: rect)
    // Rows show who is down.
    let short = StyledText("\(links.cutLinks.count) directions cut (\(keys.name(of: .links)))", .linkCut)
    let outage = [outageText, short].first { text.columns + $0.columns + 2 < rect.width }
    if let outage, !outageText.isEmpty {
      canvas.buffer.write(canvas.glyphs.show(outage), row: 0, aligned: .right, in: rect)
    }
  }

  private var marks: StyledText {
    var text = StyledText("")
    func add(_ mark: String, _ role: StyleRole, _ words: String, _ attributes: Attributes = []) {
      text.append(" \(mark)", role, attributes)
      text.append(" \(words) ", .dim)
    }
    if isFast { add("()", .selfApproved, "self-approved") }
    add("[]", .leaderApproved, isFast ? "leader-approved" : hasSlowDisks ? "on disk" : "entry")
    if hasSlowDisks { add("{}", .leaderApproved, "in memory only") }
    add("~", .conflict, "differs from leader")
    if isFast { add("!", .committedFast, "fast", .bold) }
    add("=", .committedClassic, isFast ? "classic" : "committed", .bold)
    text.append(" .. missing", .dim)
    return text
  }

  /// Cut links and nodes that are down, such as `S3-/-S5  S4 down`.
  private var outageText: StyledText {
    var text = StyledText()
    for link in links.cutLinks {
      let isBoth = links.isCut(from: link.to, to: link.from)
      if isBoth && link.from > link.to { continue }
      text.append(isBoth ? "\(nodeName(link.from))-/-\(nodeName(link.to)) " : "\(nodeName(link.from))-/>\(nodeName(link.to)) ", .linkCut)
    }
    for node in links.downNodes { text.append("\(nodeName(node)) down ", .crashed) }
    return text
  }
}
