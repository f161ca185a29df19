import TerminalUI

extension ScreenLayout {
  /// Presenter mode: a banner and a sentence above the matrix, one pane or two below it, and the keys that were pressed.
  mutating func layStage(_ whole: Rect, _ nodeCount: Int, hasLesson: Bool, hasMembership: Bool, isASCII: Bool) {
    let isHigh = whole.height >= 32
    // Where rows are few, what a lesson says goes before the banner.
    let hasBanner = whole.height >= 30 || !hasLesson
    let isCrowded = hasBanner && hasLesson && !isHigh
    let air = isHigh ? 1 : 0
    // ASCII has no half blocks: its letters take all five rows.
    if hasBanner { banner = whole.rows(1 + air, count: whole.height >= 48 || (isASCII && isHigh) ? 5 : 3) }
    explanation = whole.rows((hasBanner ? banner.maxY : 1) + (hasBanner && !isCrowded ? 1 : 0), count: isHigh ? 3 : isCrowded ? 1 : 2)
    hints = whole.row(whole.height - 1)
    notice = whole.row(whole.height - 2)
    timeline = whole.row(whole.height - 3)
    let nodes = min(nodeCount, 9)
    let top = explanation.maxY + air
    let room = timeline.y - air - top
    // A lane for each node goes before air between the logs.
    rowStep = room >= 4 * nodes + (hasLesson ? 10 : 2) ? 2 : 1
    cellGaps = whole.width >= 100 ? 3...7 : 2...5
    self[.matrix] = whole.rows(top, count: min(1 + nodes * rowStep, max(room - 4, 2)))
    let below = timeline.y - air - self[.matrix].maxY
    // A pane of fewer rows would say less than the line about the members.
    let membershipRows = hasMembership && below >= 6 ? 1 : 0
    membership = whole.rows(self[.matrix].maxY, count: membershipRows)
    let pane = whole.rows(membership.maxY, count: max(below - membershipRows, 0))
    // Votes are short lines; a lesson wants lines that can be read.
    let left = hasLesson ? max(54, whole.width * 9 / 20) : max(44, whole.width * 2 / 5)
    let columns = whole.width >= 100 ? pane.splitColumns([.exactly(left), .share(1)], gap: 1) : [pane]
    if hasLesson { self[.lesson] = columns[0] } else { self[.tally] = columns[0] }
    if columns.count > 1 { sequence = columns[1] }
    // In a lesson the votes stand above the messages, where the lanes leave room for them.
    let votes = sequence.height - 2 * nodes - 1
    if hasLesson && votes >= 4 {
      self[.tally] = sequence.rows(0, count: min(votes, 7))
      sequence = sequence.rows(self[.tally].height)
    }
  }
}
