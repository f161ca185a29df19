import Explanations
import Raft
import Runs
import TerminalUI
import TextFormats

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
  var unsaved = UnsavedWork()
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
    let leaving: [ScreenAction] = [.close] + (opening.map { [$0] } ?? [.discardChanges, .ask(.quit)])
    var outcomes: [Action: [ScreenAction]] = [.quitAnyway: leaving, .choose: leaving, .saveFirst: [.close] + saving]
    if let action = alternative?.action { outcomes[action] = [.close, .main(action)] }
    return outcomes
  }

  /// Saves one branch, and then asks about the rest.
  private var saving: [ScreenAction] {
    var prompt = PromptOverlay.saving
    var approach: [ScreenAction] = []
    if let place = unsaved.placeOnOtherBranch {
      // The usual name may be that of the branch that has just been saved.
      prompt = PromptOverlay(
        .fileName(command: "save"), suggestion: place.branch == 0 ? "main.fastraft" : "branch-\(place.branch).fastraft")
      approach = [.closeCover, .go(to: place)]
    }
    prompt.onceSaved = [.leaveRun(opening: opening.map { Boxed(wrappedValue: $0) })]
    return approach + [.open(prompt)]
  }

  private var lines: [StyledText] {
    if let alternative { return alternative.lines }
    let changes = counted(unsaved.count, "unsaved change")
    guard let branches = unsaved.branchesText else {
      return [
        StyledText("You have \(changes).", .text), StyledText(),
        StyledText("Save the run as a scenario to reopen or share it later.", .explanation),
      ]
    }
    return [
      StyledText("You have \(changes) on \(branches).", .text), StyledText(),
      StyledText("Each branch is saved in a file of its own.", .explanation),
    ]
  }

  func content(in room: Size, _ context: RenderContext) -> DialogContent {
    let offer = (alternative?.action ?? .saveFirst, alternative?.button ?? "Save first")
    return DialogContent(
      title: opening == nil ? "Leave?" : "Leave this run?", body: lines.map { .row($0) },
      buttons: [(.stay, "Cancel"), offer, (.quitAnyway, "Leave"), (.choose, "Leave")])
  }
}

/// The changes that leaving a run would lose.
struct UnsavedWork: Sendable {
  private static let namedBranchCountMax: Int = 3

  var count: Int = 0
  /// Such as `main and branch 2`. Nil if the current branch has all the changes.
  var branchesText: String?
  /// The latest change, if the current branch has none.
  var placeOnOtherBranch: Bookmark?

  init() {}

  init(_ autosave: Autosave, in run: Run) {
    count = autosave.unsavedCount
    let countHere = autosave.changes.count { run.branch(run.branch, contains: $0) }
    if countHere == 0 { placeOnOtherBranch = autosave.changes.last }
    if countHere == count { return }
    let names = autosave.changedBranches.map { run.branches[$0].name }
    branchesText = names.count <= Self.namedBranchCountMax ? list(names) : "\(names.count) branches"
  }
}

extension Session {
  /// Returns an action that replaces the run, or a question first if that would lose changes.
  ///
  /// - Parameter action: Nil to quit.
  func confirmingLoss(_ action: ScreenAction?, ignoresQuitKey: Bool = false) -> ScreenAction {
    guard unsavedCount > 0, let simulation = content.simulation else { return action ?? .ask(.quit) }
    let unsaved = UnsavedWork(simulation.autosave, in: simulation.run)
    return .open(ConfirmLeaveOverlay(opening: action, unsaved: unsaved, ignoresQuitKey: ignoresQuitKey))
  }
}
