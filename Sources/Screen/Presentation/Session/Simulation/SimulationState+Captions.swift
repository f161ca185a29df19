import Runs
import TextFormats

/// A change to a caption or a note, for undo and redo.
struct CaptionEdit: Sendable {
  let place: Bookmark
  let part: EventCaption.Part
  /// What undoing or redoing it puts back.
  var other: EventCaption?
  /// How many places had been undone before it was.
  var placeCount: Int = 0
}

extension SimulationState {
  /// Sets the caption or the note of the current event. An empty text removes it.
  mutating func setCaption(_ line: CaptionLine) -> [ScreenAction] {
    if let problem = line.lengthProblem { return [.problem(problem.description)] }
    let name = line.part.rawValue
    guard line.text != run.caption[line.part] else { return [.inform("The \(name) of event \(run.cursor) is unchanged.")] }
    captionEdits.append(CaptionEdit(place: run.captionPlace, part: line.part, other: run.captions[run.captionPlace]))
    undoneCaptionEdits = []
    run.caption[line.part] = line.text
    if line.text.isEmpty { return [.inform("Removed the \(name) of event \(run.cursor).")] }
    let events = run.captionedEvents
    guard line.part == .caption, let position = events.firstIndex(of: run.cursor) else {
      return [.inform("Noted. Only fastraft export --notes shows it.")]
    }
    let advice = scriptEnd == nil ? " Press \(keys.name(of: .present)) to present, or :save FILE to save the talk." : ""
    return [.inform("This is slide \(position + 1) of \(events.count)." + advice)]
  }

  /// Takes back the last edit. Returns nil if the cursor is not after its event, or if the user has acted since.
  mutating func undoCaptionEdit() -> [ScreenAction]? {
    guard var edit = captionEdits.last, edit.place.event <= run.cursor, run.branch(run.branch, contains: edit.place) else { return nil }
    let hasActed = run.actions.contains { $0.event > edit.place.event && $0.event <= run.cursor && $0.input.isIntervention }
    if hasActed { return nil }
    captionEdits.removeLast()
    swap(&edit.other, &run.captions[edit.place])
    edit.placeCount = undone.count
    undoneCaptionEdits.append(edit)
    return [.inform("Undid the \(edit.part.rawValue) of event \(edit.place.event). Press \(keys.name(of: .redo)) to redo.")]
  }

  /// Returns nil unless an edit is what was undone last.
  mutating func redoCaptionEdit() -> [ScreenAction]? {
    guard undoneCaptionEdits.last?.placeCount == undone.count, var edit = undoneCaptionEdits.popLast() else { return nil }
    swap(&edit.other, &run.captions[edit.place])
    captionEdits.append(edit)
    return [.inform("Redid the \(edit.part.rawValue) of event \(edit.place.event).")]
  }
}
