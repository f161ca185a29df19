import Pictures
import TerminalUI

/// The state of user input: incomplete key sequences, dragging, and the input history.
struct InputState: Sendable {
  /// A key command that is waiting for a bookmark letter: either setting a bookmark or jumping to one.
  enum PendingLetter: Hashable, Sendable {
    case mark
    case jump

    var keyHints: [KeyHintSpec] {
      [KeyHintSpec(fixed: "a-z", label: self == .mark ? "set mark" : "jump to mark"), KeyHintSpec(fixed: "Esc", label: "cancel")]
    }

    func finish(with key: KeyEvent, in session: inout Session) -> [ScreenAction] {
      guard case .character(let letter) = key else { return [.clearNotice] }
      if self == .mark {
        session.marks[letter] = session.bookmark
        return [.inform("Set mark \(letter) at event \(session.cursor).")]
      }
      guard let mark = session.marks[letter] else { return [.problem("Mark \(letter) is not set.")] }
      return [.go(to: mark), .inform("Jumped to mark \(letter).")]
    }
  }

  var number = TypedNumber()
  /// Whether the key that is being handled stands for a button.
  var isButton: Bool = false
  /// Why a dialog or a race did nothing for the last key.
  var refusal: Notice?
  var pendingLetter: PendingLetter?
  /// The earlier answers to each prompt, oldest first.
  var histories: [String: [String]] = [:]
  /// The prompt of the file that is being written.
  var filePrompt: AnyDialog?
  /// The file that a job has begun to fill, until the executable has checked it.
  var uncheckedDestination: String?
  /// The file that the user has allowed the running job to overwrite.
  var replaceableFile: String?
  /// The clickable areas of the last frame.
  var hits: [HitArea] = []
  var hosted = HostedParts()
  var tokenPlaces = TokenPlaces()
  var columns: ShownColumns?
  var dragged: HitArea?

  mutating func remember(_ frame: Canvas) {
    hits = frame.hits
    hosted = frame.hosted
    tokenPlaces = frame.tokenPlaces
    columns = frame.columns
  }

  mutating func remember(_ answer: String, inPrompt name: String) {
    if !answer.isEmpty && histories[name]?.last != answer { histories[name, default: []].append(answer) }
  }

  mutating func refuse(_ key: KeyEvent, in place: String, _ keys: KeyMap) {
    refusal = Notice(text: "\(KeyName.text(key)) does nothing in \(place). Press \(keys.name(of: .close)) to leave it.", kind: .problem)
  }

  /// Remembers the prompt whose command has just asked for a file to be written, or reopens it if the command has failed.
  mutating func keep(filePrompt prompt: AnyDialog, after notice: Notice?) -> [ScreenAction] {
    filePrompt = prompt
    guard let notice, notice.kind == .problem else { return [] }
    return retryFilePrompt(after: notice.text)
  }

  mutating func retryFilePrompt(after problem: String) -> [ScreenAction] {
    guard var prompt = filePrompt.take()?.unwrapped(as: PromptOverlay.self) else { return [] }
    prompt.problem = problem
    return [.open(prompt)]
  }

  func applyingConsent(to effect: ScreenEffect) -> ScreenEffect {
    guard case .save(let path, let text) = effect, path == replaceableFile else { return effect }
    return .replace(path: path, text: text)
  }

  /// The topmost clickable area at a position, which is the one drawn last.
  func hit(at position: Point) -> HitArea? { hits.last { $0.rect.contains(position) } }

  /// The pane under the pointer.
  func pane(at position: Point) -> Pane? {
    for hit in hits.reversed() where hit.rect.contains(position) { if case .pane(let pane) = hit.target { return pane } }
    return nil
  }

  /// Returns the event at the pointer's column while the user drags along the timeline, even if the pointer has left the timeline.
  func draggedEvent(at position: Point) -> Int? {
    guard let dragged, case .timeline(let events) = dragged.target, !events.isEmpty else { return nil }
    return events[min(max(position.x - dragged.rect.x, 0), events.count - 1)]
  }
}
