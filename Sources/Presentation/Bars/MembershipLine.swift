import Raft
import RaftExplanation
import RaftSimulation
import TerminalUI

/// Who votes and who learns, where that is more than "all are voters": both halves of a joint configuration, what it waits for, the
/// barrier that keeps the fast track closed (rule R14).
struct MembershipLine {
  let members: MembershipView

  func draw(in rect: Rect, on canvas: inout Canvas) {
    if members.isPlain { return }
    let glyphs = canvas.glyphs
    var text = StyledText(members.isJoint ? " joint" : " members", .milestone, .bold)
    text.append("  \(members.classicQuorum) of ", .dim)
    text.append(members.isJoint ? names(members.voters, glyphs) + " in" : names(members.voters, glyphs), .text)
    if members.isJoint {
      text.append("  and \(members.classicQuorumOutgoing) of ", .dim)
      text.append(names(members.votersOutgoing, glyphs) + " out", .text)
    }
    if !members.learners.isEmpty { text.append("  learning " + names(members.learners, glyphs), .learner) }
    if !members.learnersNext.isEmpty { text.append("  going to learn " + names(members.learnersNext, glyphs), .learner) }
    text.append(waiting, .milestone)
    canvas.write(text, row: 0, in: rect)
  }

  private var waiting: String {
    if let pending = members.pending { return "  \(pending.tag) at \(pending.index) waits" }
    if members.isJoint { return members.leavesByItself ? "  leaves by itself" : "  :leave ends it" }
    return members.barrier.map { "  \($0)B committed opens fast" } ?? ""
  }

  /// Names with runs of three and more drawn together: `S1 S3–S6`.
  private func names(_ nodes: [NodeID], _ glyphs: GlyphSet) -> String {
    var words: [String] = []
    var position = 0
    while position < nodes.count {
      var last = position
      while last + 1 < nodes.count && nodes[last + 1] == nodes[last].advanced(by: 1) { last += 1 }
      if last - position < 2 { last = position }
      words.append(last == position ? nodeName(nodes[position]) : "\(nodeName(nodes[position]))\(glyphs.show("–"))\(nodeName(nodes[last]))")
      position = last + 1
    }
    return words.joined(separator: " ")
  }
}
