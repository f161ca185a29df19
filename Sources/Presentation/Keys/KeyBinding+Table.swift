import RaftSession
import TerminalUI

/// What a key can do. Each action has its line in the table below, or in that of the component that answers it.
enum Action: String, Hashable, Sendable {
  case forward, back, nextMilestone, previousMilestone, start, end, undo, redo
  case playPause, slower, faster
  case rowDown, rowUp, nextPane, previousPane, olderIndexes, newerIndexes
  case propose, contend, read, campaign, killLeader, crash, restart, tick, stepNode, fastSwitch, race, members
  case links, heal
  case deliver, drop, duplicate, hold, reorder, delay
  case enlarge, changeLook, zoomIn, zoomOut, cause
  case search, searchNext, searchPrevious, mark, jump, branches
  case inspect, why, whyNot, recovery, legend, glossary, names
  case gallery, present, autoplay, theme, share, export, command, help, leave, quit
  // In lists, texts and whatever else lies on top.
  case choose, close, pageDown, pageUp, columnLeft, columnRight, compareBranch
  case cutBothWays, cutOneWay, isolate, deliverLink, releaseLink
  case loseMore
  case quitAnyway, saveFirst, stay, confirm
}

extension Action {
  /// The name in a configuration file, such as `next-milestone`.
  var name: String {
    rawValue.reduce(into: "") { text, character in
      if character.isUppercase { text.append("-") }
      text.append(character.lowercased())
    }
  }
}

extension KeyBinding {
  /// Every key. The first binding that fits the focused pane is taken.
  package static let table = main + common + Components.all.flatMap { $0.bindings }

  /// The keys of the main screen.
  private static let main: [KeyBinding] = [
    KeyBinding(
      [.character("l"), .right], .forward, .time, "step",
      "One event forward. At the end of the run, the oldest message arrives, or all clocks tick.", hintRank: 0
    ),
    KeyBinding([.character("h"), .left], .back, .time, "back", "One event back. A number before it repeats: 10h.", hintRank: 1),
    KeyBinding(
      [.character("L")], .nextMilestone, .time, "next milestone",
      "Forward to the next election, decision, commit or fault. At the end, the run continues until there is one."),
    KeyBinding([.character("H")], .previousMilestone, .time, "previous milestone", "Back to the previous one."),
    KeyBinding([.character("g"), .home], .start, .time, "start", "To the start of the run. 41g goes to event 41."),
    KeyBinding([.character("G"), .end], .end, .time, "end", "To the end of the run."),
    KeyBinding([.character(" ")], .playPause, .time, "play", "Play and pause: time passes, messages arrive by themselves.", hintRank: 2),
    KeyBinding([.character("[")], .slower, .time, "slower", "Play more slowly."),
    KeyBinding([.character("]")], .faster, .time, "faster", "Play faster."),
    KeyBinding([.character("u")], .undo, .time, "undo", "Back to before the last intervention. Nothing is lost."),
    KeyBinding([.control("r")], .redo, .time, "redo", "Forward again to after it."),
    KeyBinding([.character("m")], .mark, .time, "mark", "Mark this event with a letter."),
    KeyBinding([.character("'")], .jump, .time, "jump", "Jump to a mark."),
    BranchesOverlay.opener,

    KeyBinding([.character("p")], .propose, .cluster, "propose", "Propose a value at the selected node.", hintRank: 3) {
      $0.askingForValue
    },
    KeyBinding([.character("P")], .contend, .cluster, "contend", "Two nodes propose at once, for the same index.", hintRank: 4) {
      $0.contention
    },
    KeyBinding([.character("o")], .read, .cluster, "read", "Read a key, linearizably, at the selected node.") { $0.askingForKey },
    KeyBinding(
      [.character("K")], .killLeader, .cluster, "kill leader", "Crash the leader: its memory is lost, its disk stays.", hintRank: 5
    ) { $0.crashOfLeader },
    KeyBinding([.character("x")], .crash, .cluster, "crash", "Crash the selected node.", hintRank: 6) { $0.crash },
    KeyBinding([.character("X")], .restart, .cluster, "restart", "Restart the selected node from its disk.", hintRank: 7) { $0.restart },
    KeyBinding([.character("t")], .campaign, .cluster, "elect", "Let the selected node time out: it starts an election.", hintRank: 9) {
      $0.campaign
    },
    KeyBinding([.character(".")], .tick, .cluster, "tick", "Let all nodes tick once: heartbeats, timeouts, retries.") {
      [.act(.tick(nil), times: $0.repeatsAtOnce)]
    },
    KeyBinding(
      [.character("S")], .stepNode, .cluster, "step node", "Step only the selected node: its oldest message arrives, or its clock ticks."
    ) { [.perform(.step($0.repeatsAtOnce, .id($0.selectedNode)))] },
    KeyBinding(
      [.character("f")], .fastSwitch, .cluster, "fast/classic", "Switch new proposals between the fast and the classic track.", hintRank: 10
    ) { $0.trackSwitch },
    RaceMode.opener,
    MembersOverlay.opener,

    LinksOverlay.opener,
    KeyBinding([.character("C")], .heal, .network, "heal", "Mend every link.") { _ in [.perform(.heal())] },
    KeyBinding([.enter], .deliver, .network, "deliver", "Deliver the selected message now.", panes: [.flow]),
    KeyBinding([.character("d")], .drop, .network, "drop", "Lose the selected message.", panes: [.flow]),
    KeyBinding([.character("D")], .duplicate, .network, "duplicate", "Send the selected message a second time.", panes: [.flow]),
    KeyBinding([.character("s")], .hold, .network, "hold", "Hold the selected message back, or let it go again.", panes: [.flow]),
    KeyBinding([.character("r")], .reorder, .network, "reorder", "Let the selected message arrive last.", panes: [.flow]),
    KeyBinding([.character("+")], .delay, .network, "delay", "Delay the selected message by 10 ms. 5+ delays it by 50 ms.", panes: [.flow]),
    KeyBinding([.character(",")], .cause, .network, "cause", "Go from the selected message to the one that led to it.", panes: [.flow]),

    KeyBinding(
      [.character("E")], .enlarge, .view, "large",
      "The messages as a time-space diagram on the whole screen. The same key makes it small again."),
    KeyBinding(
      [.character("a")], .changeLook, .view, "events/time/list", "The messages event by event, to scale in time, or as a list.",
      panes: [.flow]),
    KeyBinding([.character("=")], .zoomIn, .view, "zoom in", "Show fewer events, each with more room.", panes: [.flow]),
    KeyBinding([.character("-")], .zoomOut, .view, "zoom out", "Show more events.", panes: [.flow]),
    KeyBinding([.character("j"), .down], .rowDown, .view, "down", "Next row: node, message, event or index."),
    KeyBinding([.character("k"), .up], .rowUp, .view, "up", "Previous row."),
    KeyBinding([.tab], .nextPane, .view, "pane", "Next pane.", hintRank: 11),
    KeyBinding([.backTab], .previousPane, .view, "pane", "Previous pane."),
    KeyBinding([.character("<"), .pageUp], .olderIndexes, .view, "older", "Scroll the logs to lower indexes."),
    KeyBinding([.character(">"), .pageDown], .newerIndexes, .view, "newer", "Scroll the logs to higher indexes."),
    LegendOverlay.opener,
    GlossaryOverlay.opener,
    KeyBinding([.character("J")], .names, .view, "names", "Name messages as the Raft paper does, or as etcd/raft does."),
    KeyBinding([.character("/")], .search, .view, "search", "Search the events for a text."),
    KeyBinding([.character("n")], .searchNext, .view, "next", "Next event with that text."),
    KeyBinding([.character("N")], .searchPrevious, .view, "previous", "Previous event with that text."),
    InspectorOverlay.opener,
    WhyOverlay.opener,
    WhyNotOverlay.opener,
    RecoveryOverlay.opener,

    KeyBinding([.character("y")], .share, .program, "share", "A token that opens this very state in another terminal: fastraft TOKEN."),
    KeyBinding(
      [.character("e")], .export, .program, "export",
      "Write the run as a web page, JSON lines, ShiViz, Mermaid or asciicast, the screen as SVG or text."),
    KeyBinding(
      [.character(":")], .command, .program, "command", "The command palette. Tab completes a word, and Up brings back earlier commands.",
      hintRank: 13),
    GalleryOverlay.opener,
    Presenter.opener,
    KeyBinding(
      [.character("A")], .autoplay, .program, "autoplay",
      "Play the recorded run by itself, with pauses at what matters. The key for play pauses and resumes."),
    KeyBinding([.character("T")], .theme, .program, "theme", "Choose a theme."),
    KeyBinding([.character("?"), .function(1)], .help, .program, "help", "This help.", hintRank: 14),
    KeyBinding(
      [.character("q"), .escape], .leave, .program, "quit",
      "Leave what is open. At the top level it quits, which Esc never does. It asks first when something is not saved."),
    KeyBinding([.character("Q"), .control("c")], .quit, .program, "quit", "Quit at once."),
  ]
}

/// Whatever can lie on top of the panes or fill the screen.
package enum Components {
  static let all: [any Component.Type] = [
    BranchesOverlay.self, ComparisonOverlay.self, ExploreOverlay.self, GalleryOverlay.self, GlossaryOverlay.self, HelpOverlay.self,
    InspectorOverlay.self,
    LeavingOverlay.self, LegendOverlay.self, LinksOverlay.self, MembersOverlay.self, PromptOverlay.self, QuestionOverlay.self,
    RaceMode.self,
    RecoveryOverlay.self, ShareOverlay.self, TextOverlay.self, ThemesOverlay.self, WhyNotOverlay.self, WhyOverlay.self,
  ]

  /// What each is called, for tests that want to see all of them.
  package static var names: Set<String> { Set(all.map { "\($0)" }) }
}

extension ClusterScreen {
  /// What lies on top, by its name.
  package var nameOnTop: String? { stack.last.map { "\(type(of: $0))" } }

  /// The pane that a small screen shows.
  package var paneInSight: Pane { tab }
}
