import RaftExplanation
import RaftLessons
import RaftSimulation
import TerminalUI
import TextFormats

extension LessonPane {
  mutating func draw(in rect: Rect, on canvas: inout Canvas, _ context: RenderContext) {
    guard let stop else { return }
    isAway = isAway(context.source.bookmark)
    let note = StyledText("\(position + 1) of \(stops.count)", .dim)
    let title = StyledText(titles(stop).first { $0.columns + 6 <= rect.width } ?? "Lesson", .title, .bold)
    let room = canvas.panel(.lesson, title, note: note, isFocused: context.ui.isFocused, in: rect)
    guard room.height > 1 else { return }
    let lines = lines(stop, width: max(room.width, 1), context, canvas.glyphs)
    // The compact layout omits the key hints to make room for one more row of lesson text. The footer shows the same hints.
    let hasHints: Bool = context.ui.layout?.kind != .compact
    let textRoom = room.rows(0, count: room.height - (hasHints ? 1 : 0))
    let first = min(scrolling.line, max(lines.count - textRoom.height, 0))
    for (row, line) in lines.dropFirst(first).prefix(textRoom.height).enumerated() { canvas.write(line, row: row, in: textRoom) }
    // While the events leading to the next page are playing, the text describes an earlier state, so dim it.
    if context.ui.isLessonPlaying { canvas.buffer.restyle(textRoom) { $0 = Style(.dim, on: $0.surface) } }
    canvas.drawMore(first: first, count: lines.count, beside: textRoom)
    let end = first + textRoom.height
    nextPage = end < lines.count ? max(end - 1, first + 1) : nil
    if hasHints { drawHints(in: room.row(room.height - 1), context, on: &canvas) }
    hitOptions(stop, lineCount: lines.count, first: first, in: textRoom, on: &canvas)
  }

  /// Returns the height needed to show the whole lesson page in a pane of the given width.
  func height(width: Int, _ context: RenderContext) -> Int {
    stop.map { lines($0, width: max(width - 4, 1), context, context.ui.glyphs).count + 2 } ?? 0
  }

  /// The titles for the frame, longest first.
  private func titles(_ stop: LessonStop) -> [String] { [stop.title == title ? title : "\(title) · \(stop.title)", title] }

  /// The titles for which there is no room on the frame.
  private func headings(_ stop: LessonStop, width: Int) -> [StyledText] {
    let fitting: Int = titles(stop).firstIndex { $0.columns + 2 <= width } ?? 2
    return [title, stop.title].suffix(fitting).map { StyledText($0, .title, .bold) }
  }

  private func drawHints(in rect: Rect, _ context: RenderContext, on canvas: inout Canvas) {
    guard context.ui.isFocused else {
      canvas.writeHints([KeyHintSpec(.nextPane, label: "return to the lesson")], row: 0, in: rect)
      return
    }
    if context.ui.isLessonPlaying {
      canvas.writeHints([KeyHintSpec(.choose, label: "skip ahead")], row: 0, in: rect)
      return
    }
    canvas.writeHints(keyHints, keyStyle: Style(.text, .bold), row: 0, in: rect)
    if isAway || stop?.exercise != nil { return }
    let more = StyledText("   other keys: experiment", .dim)
    let columns = canvas.hints(keyHints).map { $0.text }.joined(separator: "   ").columns
    if columns + more.columns <= rect.width { canvas.write(more, row: 0, column: columns, in: rect) }
  }

  /// Makes the answer options of a question clickable. They are the last lines of the page.
  private func hitOptions(_ stop: LessonStop, lineCount: Int, first: Int, in room: Rect, on canvas: inout Canvas) {
    guard let question = stop.question, !question.isAnsweredByNode else { return }
    for number in question.options.indices {
      let row = lineCount - question.options.count + number - first
      if (0..<room.height).contains(row) { canvas.hit(room.row(row), .key(.character(Self.letter(of: number)))) }
    }
  }

  private func lines(_ stop: LessonStop, width: Int, _ context: RenderContext, _ glyphs: GlyphSet) -> [StyledText] {
    var lines = headings(stop, width: width) + (revealed.map { Self.verdict($0.question, $0.chosen, glyphs) } ?? [])
    // Once an exercise is solved or its solution is shown, its text makes room for the result.
    if !progress.isSolved && !progress.showsSolution {
      lines += stop.paragraphs.flatMap { $0.sets.map(Self.picture) ?? [Self.text(of: $0)] }
    }
    if let task: LessonTask = stop.exercise?.task {
      lines += self.lines(of: task, width: width, context, glyphs)
    } else if let question = stop.question {
      lines.append(StyledText(question.text, .title, .bold))
      if question.isAnsweredByNode {
        lines.append(
          StyledText("  \(glyphs.pointer) ", .title, .bold) + StyledText("your answer: \(nodeName(context.ui.selectedNode))", .text)
            + StyledText("   (select a node to change it)", .dim))
      } else {
        for (number, option) in question.options.enumerated() {
          let isChosen = answers[position] == number
          lines.append(
            StyledText("\(isChosen ? glyphs.pointer : " ") \(Self.letter(of: number))  ", .title, .bold)
              + StyledText(option.text, .text, isChosen ? .bold : []))
        }
      }
    } else if nextStop == nil, let nextLesson {
      lines.append(StyledText("Next lesson: \(nextLesson.title)", .title, .bold))
    }
    return lines.flatMap { glyphs.show($0).wrapped(toColumns: width) }
  }

  private static func text(of paragraph: Lesson.Paragraph) -> StyledText {
    var text = StyledText()
    for span in paragraph.spans { text.append(span.text, span.claim == nil ? .text : .match, span.claim == nil ? [] : .bold) }
    return text
  }

  /// Formats a diagram of node sets, such as two quorums, with one line per set and their overlap highlighted.
  private static func picture(of sets: LessonSets) -> [StyledText] {
    let lines = sets.lines
    return lines.enumerated().map { row, line in
      row == 0 ? StyledText(line, .dim) : row == lines.count - 1 ? StyledText(line, .match, .bold) : StyledText(line, .leaderApproved)
    }
  }

  /// Formats a question and its options, marking the correct answer and the user's choice.
  private static func verdict(_ question: LessonQuestion, _ chosen: Int?, _ glyphs: GlyphSet) -> [StyledText] {
    // Repeat only the question's last sentence.
    let sentence = question.text.split(atText: ". ", omittingEmptySubsequences: false).last ?? ""
    var line = StyledText()
    for (number, option) in question.options.enumerated() {
      if !line.isEmpty { line.append("   ", .text) }
      let name = question.isAnsweredByNode ? option.text : "\(letter(of: number)) \(option.text)"
      if option.isRight {
        line.append("\(glyphs.check) \(name)", .success, .bold)
      } else if number == chosen {
        line.append("\(glyphs.crossMark) \(name)", .warning, .bold)
      } else {
        line.append(name, .dim)
      }
    }
    return [StyledText(String(sentence), .explanation), line]
  }
}
