import ClusterView
import Pictures
import TerminalUI

// The lines around the panes, which several modes draw.
extension Canvas {
  mutating func draw(_ notice: Notice, in rect: Rect) {
    write(StyledText(" " + notice.text, notice.role), row: 0, in: rect)
  }

  /// Wraps a notice upwards from a line, over at most half of the screen.
  mutating func draw(_ notice: Notice, endingAt line: Rect) {
    guard !line.isEmpty else { return }
    let wrapped = glyphs.show(StyledText(notice.text, notice.role)).wrapped(toColumns: max(line.width - 1, 1))
    let rows = wrapped.suffix(max(bounds.height / 2, 1))
    let place = Rect(x: line.x, y: line.y + 1 - rows.count, width: line.width, height: rows.count)
    cover(place)
    for (row, text) in rows.enumerated() { write(text, row: row, column: 1, in: place) }
  }

  /// Draws the banner and the headline. Only a violation is as loud as a caption.
  mutating func drawNews(_ layout: ScreenLayout, _ context: RenderContext, isUnderCaption: Bool = false) {
    if layout.hasMessageCard { return MessageCard(context: context).draw(in: layout.headline, on: &self) }
    let text = HeadlineText(context)
    let tone = text.headline.tone
    Banner(text: text.headline.lead, role: tone.role, isQuiet: isUnderCaption && tone != .violation).draw(in: layout.banner, on: &self)
    text.draw(in: layout.headline, includesLead: layout.banner.isEmpty, on: &self)
  }

  /// Draws the notice, or else a trace's line, or else the news that has no other place.
  mutating func drawNoticeLine(of session: Session, _ layout: ScreenLayout, _ context: RenderContext) {
    if layout.lacksNews && session.shownNotice?.isBareCommand != false {
      HeadlineText(context).draw(in: layout.notice, includesLead: true, on: &self)
    } else if let notice = session.shownNotice {
      draw(notice, in: layout.notice)
    } else if let line = session.trace?.sourceLine {
      write(StyledText(" " + line, .dim), row: 0, in: layout.notice)
    } else if !layout.banner.isEmpty && layout.headline.isEmpty {
      HeadlineText(context).draw(in: layout.notice, includesLead: false, on: &self)
    }
  }
}
