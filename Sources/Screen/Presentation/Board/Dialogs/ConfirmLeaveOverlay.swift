import TerminalUI

/// Asks for confirmation before the user discards unsaved changes or leaves a mode.
struct ConfirmLeaveOverlay: TextDialog {
  /// What a mode says and offers in the place of saving.
  struct Alternative: Sendable {
    let lines: [StyledText]
    let action: Action
    let hint: String
    let button: String
  }

  static let place = "the quit confirmation"
  static let allKeyHints = [
    KeyHintSpec(.quitAnyway, label: "quit"), KeyHintSpec(.saveFirst, label: "save first"), KeyHintSpec(.stay, label: "cancel"),
    KeyHintSpec(.help, label: "help", place: .bar),
  ]
  static let bindings = [
    KeyBinding(onTop: [.character("q"), .enter], .quitAnyway, "When asked about unsaved changes: quit without saving."),
    KeyBinding(onTop: [.character("s")], .saveFirst, "When asked about unsaved changes: save them first."),
    KeyBinding(onTop: [.escape, .character("n")], .stay, "In a confirmation: answer no."),
  ]

  /// The action to perform if the user confirms, or nil to quit.
  let opening: ScreenAction?
  let unsavedCount: Int
  var alternative: Alternative?
  /// Whether only Enter confirms, and not the key that opened the dialog.
  var ignoresQuitKey: Bool = false
  let shape: DialogShape = .text(width: 66)
  var cursor = ListCursor()

  var keyHints: [KeyHintSpec] {
    var keyHints = Self.allKeyHints
    if let alternative { keyHints[1] = KeyHintSpec(alternative.action, label: alternative.hint) }
    if ignoresQuitKey { keyHints[0] = KeyHintSpec(.choose, label: "quit") }
    if opening != nil { keyHints[0] = KeyHintSpec(.choose, label: "open") }
    if case .startCluster? = opening { keyHints[0] = KeyHintSpec(.choose, label: "start without saving") }
    return keyHints
  }

  func outcomes(_ context: RenderContext) -> [Action: [ScreenAction]] {
    let leaving: [ScreenAction] = [.close, opening ?? .ask(.quit)]
    var outcomes: [Action: [ScreenAction]] = [.quitAnyway: leaving, .choose: leaving, .saveFirst: [.close, .open(savePrompt)]]
    if let action = alternative?.action { outcomes[action] = [.close, .main(action)] }
    return outcomes
  }

  private var savePrompt: PromptOverlay {
    var prompt = PromptOverlay.saving
    prompt.onceSaved = [opening ?? .ask(.quit)]
    return prompt
  }

  private var lines: [StyledText] {
    if let alternative { return alternative.lines }
    let isOne = unsavedCount == 1
    return [
      StyledText("You have \(unsavedCount) unsaved change\(isOne ? "" : "s").", .text), StyledText(),
      StyledText("Save the run as a scenario to reopen or share it later.", .explanation),
    ]
  }

  func content(in room: Size, _ context: RenderContext) -> DialogContent {
    let offer = (alternative?.action ?? .saveFirst, alternative?.button ?? "Save first")
    return DialogContent(
      title: opening == nil ? "Leave?" : "Leave this run?", body: lines.map { .row($0) },
      buttons: [(.stay, "Cancel"), offer, (.quitAnyway, "Leave"), (.choose, "Leave")])
  }
}

extension Session {
  /// Returns an action that replaces the run, or a question first if that would lose changes.
  func confirmingLoss(_ action: ScreenAction) -> ScreenAction {
    unsavedCount > 0 ? .open(ConfirmLeaveOverlay(opening: action, unsavedCount: unsavedCount)) : action
  }
}
