import Narration
import Runs
import Simulation
import TerminalUI

extension KeyBinding {
  /// All key bindings. The first one that applies to the focused pane wins.
  package static let table: [KeyBinding] =
    [ScreenKey.all.map { $0.binding }, common, Components.all.flatMap { $0.bindings }, LessonReader.bindings, ExerciseAttempt.bindings]
    .flatMap { $0 }
}

extension ScreenKey {
  /// The keys of the main screen.
  static let all = time + cluster + network + view + program

  private static let time: [ScreenKey] = [
    KeyBinding(
      [.character("l"), .right], .forward, .time, "step",
      HelpText("Step forward one event", "At the end of the run, deliver the oldest message or tick all clocks.")
    )
    .stepping(isWave: false) { $0.stepForward($1) },
    KeyBinding(
      [.character("h"), .left], .back, .time, "back", HelpText("Step back one event", "Type a number first to go back that many events.")
    )
    .navigating { $0.seek(to: $0.cursor - ($1 ?? 1)) },
    KeyBinding(
      [.character("}")], .nextWave, .time, "next delay",
      HelpText(
        "Play one message delay: deliver the next wave of messages", "If there is none, wait for the next timer that matters.")
    )
    .onlyInSimulations.stepping(isWave: true) { $0.playWaves($1) },
    KeyBinding([.character("{")], .previousWave, .time, "previous delay", "Go back one message delay, or one wave of messages.")
      .onlyInSimulations.navigating { $0.goBack(waves: $1 ?? 1) },
    KeyBinding(
      [.character("L")], .nextMilestone, .time, "next milestone",
      HelpText(
        "Jump to the next milestone: an action, a commit or loss, a change of leader, or a log repair",
        "At the end, simulate until one occurs.")
    )
    .navigating { $0.moveAlongLife(by: $1 ?? 1) ?? $0.goForward(milestones: $1 ?? 1) },
    KeyBinding(
      [.character("H")], .previousMilestone, .time, "previous milestone",
      "Jump to the previous milestone."
    )
    .navigating { $0.moveAlongLife(by: -($1 ?? 1)) ?? $0.goBack(milestones: $1 ?? 1) },
    KeyBinding(
      [.character("g"), .home], .start, .time, "start", HelpText("Go to the start of the run", "Type a number N first to go to event N.")
    )
    .navigating { $0.visit($1 ?? 0) },
    KeyBinding([.character("G"), .end], .end, .time, "end", "Go to the end of the run.")
      .navigating { $0.goToEnd(or: $1) },
    KeyBinding(
      [.character(" ")], .playPause, .time, "play", HelpText("Play or pause", "While playing, time passes and messages are delivered.")
    )
    .inSession { $0.playOrPause() },
    KeyBinding([.character("[")], .slower, .time, "slower", "Play more slowly.")
      .inSession { [$0.playback.changeSpeed(by: -1)] },
    KeyBinding([.character("]")], .faster, .time, "faster", "Play faster.")
      .inSession { [$0.playback.changeSpeed(by: 1)] },
    KeyBinding([.character("u")], .undo, .time, "undo", HelpText("Undo your last action in this run", "You can redo it."))
      .onlyInSimulations.navigating { session, _ in session.undo() },
    KeyBinding([.control("r")], .redo, .time, "redo", "Redo the action you undid.")
      .navigatingSimulation { $0.redo() },
    KeyBinding([.character("m")], .mark, .time, "mark", "Mark this event with a letter, so that you can jump back to it.")
      .asking(for: .mark) { "Press a letter to mark event \($0)." },
    KeyBinding([.character("'")], .jump, .time, "jump", "Jump to an event that you marked with a letter.")
      .asking(for: .jump) { _ in "Press the letter of the mark to jump to." },
    .opening(BranchesOverlay.openingKey),
    .opening(ActionsOverlay.openingKey),
  ]

  private static let cluster: [ScreenKey] = [
    KeyBinding([.character("p")], .propose, .cluster, "propose", .about { "Propose a value at \($0)" })
      .intervening { $0.valuePrompt },
    KeyBinding(
      [.character("P")], .contend, .cluster, "collide",
      .about("two nodes", more: ["The values compete for the same index."]) { "Make proposals collide at \($0)" }
    )
    .intervening { $0.contention },
    KeyBinding([.character("o")], .read, .cluster, "read", .about { "Do a linearizable read at \($0)" })
      .intervening { $0.readKeyPrompt },
    KeyBinding(
      [.character("K")], .killLeader, .cluster, "crash leader", HelpText("Crash the leader", "Only its on-disk state survives.")
    )
    .intervening { $0.crashOfLeader },
    KeyBinding([.character("x")], .crash, .cluster, "crash", .about { "Crash \($0)" })
      .intervening { $0.crash },
    KeyBinding([.character("X")], .restart, .cluster, "restart", .about { "Restart \($0) from its disk" })
      .intervening { $0.restart },
    KeyBinding([.character("t")], .campaign, .cluster, "elect", .about { "Start an election at \($0)" })
      .intervening { $0.campaign },
    .opening(StagingOverlay.openingKey),
    KeyBinding(
      [.character(".")], .tick, .cluster, "tick",
      HelpText("Advance every node's clock by one tick", "Ticks drive heartbeats, timeouts and retries.")
    )
    .intervening { [.apply(.tick(nil), times: $0.cappedRepeatCount)] },
    KeyBinding(
      [.character("S")], .stepNode, .cluster, "step node",
      "Step only the selected node: deliver the oldest message addressed to it, or tick its clock."
    )
    .intervening { [.perform(.step($0.cappedRepeatCount, .id($0.selectedNode)))] },
    KeyBinding(
      [.character("f")], .fastSwitch, .cluster, "fast/classic", "Choose the fast track or the classic track for new proposals."
    )
    .intervening { $0.trackSwitch },
    .opening(RaceMode.openingKey),
    .opening(MembersOverlay.openingKey),
  ]

  private static let network: [ScreenKey] = [
    .opening(PartitionOverlay.openingKey),
    .opening(LinksOverlay.openingKey),
    KeyBinding([.character("C")], .heal, .network, "heal", "Heal all links.")
      .intervening { _ in [.perform(.heal())] },
    KeyBinding([.enter], .deliver, .network, "deliver", "Deliver the selected message now.", panes: [.messages]).handledByPane,
    KeyBinding([.character("d")], .drop, .network, "drop", "Drop the selected message.", panes: [.messages]).onlyInSimulations
      .handledByPane,
    KeyBinding([.character("D")], .duplicate, .network, "duplicate", "Duplicate the selected message.", panes: [.messages])
      .onlyInSimulations.handledByPane,
    KeyBinding([.character("s")], .hold, .network, "hold", "Hold or release the selected message.", panes: [.messages])
      .onlyInSimulations.handledByPane,
    KeyBinding([.character("r")], .reorder, .network, "reorder", "Move the selected message to the end of the queue.", panes: [.messages])
      .onlyInSimulations.handledByPane,
    KeyBinding(
      [.character("+")], .delay, .network, "delay",
      HelpText("Delay the selected message by 10 ms", "Type a number N first to delay it by N times 10 ms."), panes: [.messages]
    )
    .onlyInSimulations.handledByPane,
    KeyBinding([.character(",")], .cause, .network, "cause", "Go to the message that caused the selected one.", panes: [.messages])
      .handledByPane,
  ]

  private static let view: [ScreenKey] = [
    KeyBinding([.character("E")], .enlarge, .view, "enlarge", "Toggle full screen for the Messages pane.")
      .once { $0.panes.focus.toggleEnlargedMessages() },
    KeyBinding(
      [.character("Y")], .events, .view, "events",
      HelpText("Toggle the event list in the lower pane", "Type a node's number first to list only its events.")
    )
    .performing { screen, press in
      guard let node = press.nodes.first else { return screen.panes.focus.toggleEvents() }
      screen.panes.listEvents(of: node, in: &screen.session)
    },
    KeyBinding(
      [.character("a")], .changeLook, .view, "unfold", "Switch the message view: grouped, individual or in delivery order.",
      panes: [.messages]
    ).handledByPane,
    KeyBinding([.character("=")], .zoomIn, .view, "zoom in", "Zoom in to show messages in more detail.", panes: [.messages]).handledByPane,
    KeyBinding([.character("-")], .zoomOut, .view, "zoom out", "Zoom out to show more messages.", panes: [.messages]).handledByPane,
    KeyBinding([.character("j"), .down], .rowDown, .view, "down", "Select the next node, message, event or index.")
      .selectingNode(by: 1),
    KeyBinding([.character("k"), .up], .rowUp, .view, "up", "Select the previous node, message, event or index.")
      .selectingNode(by: -1),
    KeyBinding([.tab], .nextPane, .view, "pane", "Go to the next pane.")
      .once { $0.panes.focus.move(by: 1, in: $0.session) },
    KeyBinding([.backTab], .previousPane, .view, "pane", "Go to the previous pane.")
      .once { $0.panes.focus.move(by: -1, in: $0.session) },
    KeyBinding([.character("<"), .pageUp], .olderIndexes, .view, "older", "Scroll the logs to lower indexes.").handledByMainPane,
    KeyBinding([.character(">"), .pageDown], .newerIndexes, .view, "newer", "Scroll the logs to higher indexes.").handledByMainPane,
    KeyBinding([.character("I")], .legend, .view, "legend", "Explain the symbols that are on the screen.")
      .once { $0.dispatch(ActionList($0).help(at: .legend)) },
    KeyBinding([.character("V")], .glossary, .view, "glossary", "Open the glossary of terms.")
      .once { $0.dispatch(ActionList($0).help(at: .glossary)) },
    KeyBinding([.character("J")], .names, .view, "names", "Switch between the message names of the Raft paper and of etcd/raft.")
      .onlyInSimulations.inSession { $0.changeNames() },
    KeyBinding([.character("/")], .search, .view, "search", "Search the events and their headlines.")
      .once { $0.open(PromptOverlay(.search, suggestion: $0.session.eventSearch.text)) },
    KeyBinding([.character("n")], .searchNext, .view, "next", "Go to the next match.")
      .inSession { $0.search(isForward: true) },
    KeyBinding([.character("N")], .searchPrevious, .view, "previous", "Go to the previous match.")
      .inSession { $0.search(isForward: false) },
    .opening(InspectorOverlay.openingKey),
    .opening(RequestsOverlay.openingKey),
    .opening(WhyOverlay.eventKey),
    .opening(WhyOverlay.standingKey),
    .opening(RecoveryOverlay.openingKey),
    .opening(ClientHistoryOverlay.openingKey),
  ]

  private static let program: [ScreenKey] = [
    KeyBinding([.character("y")], .share, .program, "share", "Copy a command that opens this same state in another terminal.")
      .onlyInSimulations.once { $0.share() },
    KeyBinding(
      [.character("e")], .export, .program, "export",
      "Export the run (web page, JSON Lines, ShiViz, Mermaid, asciicast, animation) or the screen (SVG, text)."
    )
    .once { $0.open(PromptOverlay(.command, text: "export ")) },
    KeyBinding(
      [.character(":")], .command, .program, "command",
      HelpText("Open the command palette", "Tab or Down selects a suggestion, and Up recalls earlier commands.")
    )
    .once { $0.open(PromptOverlay(.command)) },
    .opening(GalleryOverlay.openingKey),
    KeyBinding(
      [.character("\"")], .caption, .program, "caption",
      HelpText("Caption this event, to make it a slide of your own talk", "An empty caption removes the slide.")
    )
    .onlyInSimulations.once { $0.dispatch(.caption(.caption, nil)) },
    Presenter.openingKey.once { $0.present(!$0.session.presenter.isOn) },
    KeyBinding(
      [.character("A")], .autoplay, .program, "autoplay",
      HelpText("Play the recorded run automatically, pausing at important events", "You can still pause and resume it yourself.")
    )
    .once { $0.autoplay(!$0.session.playback.autoplay.isOn) },
    KeyBinding([.character("T")], .theme, .program, "theme", "Choose a theme.")
      .once { $0.open(ThemesOverlay(names: $0.session.preferences.themeNames, current: $0.session.preferences.themeName)) },
    KeyBinding(
      [.character("?"), .function(1)], .help, .program, "help", HelpText("List every action", "Search the list, or run an action from it.")
    )
    .once { $0.dispatch(.showHelp) },
    KeyBinding(
      [.character("q"), .escape], .leave, .program, "quit",
      HelpText("Close the current view", "If none is open, return to where you came from, or quit (except with Esc).")
    )
    .performing { $0.leave(by: $1.key) },
    KeyBinding(
      [.character("Q"), .control("c")], .quit, .program, "quit",
      HelpText("Quit from anywhere", "The next start offers to reopen your work.")
    )
    .once { $0.effects.append(.quit) },
  ]
}
