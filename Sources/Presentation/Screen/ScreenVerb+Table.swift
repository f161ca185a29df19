import RaftExplanation
import RaftExport
import RaftLessons
import RaftSession
import RaftSimulation
import RaftVerification

extension ScreenVerb {
  /// All of them, by name.
  package static let all: [ScreenVerb] = [
    switching("autoplay", help: "Play the recorded run by itself, with pauses.") { $0.autoplay($1 ?? !$0.playback.autoplay.isOn) },
    naming("branch NAME", help: "Name the current branch.") { $0.run.rename($0.run.branch, to: $1) },
    ScreenVerb(
      usage: "compare EVENT EVENT | compare BRANCH",
      help: "Two events of this branch, or two branches at the same event: the first difference."
    ) { $0.compare($1) }
    .completing { typing in typing.one(of: typing.run.branches.filter { $0.id != typing.run.branch }.map { ($0.name, "") }) },
    ScreenVerb(usage: "explain WORD", help: "Explain a word or a rule: explain joint configuration, explain R10.") { $0.explain($1) }
      .completing { Glossary.suggestions(for: $0.words.joined(separator: " ")).map { ($0, "") } },
    explore, export,
    ordering("fail", help: "The disk of a real node fails at its next write, which ends the node."),
    doing("gallery", help: "The scenarios and lessons that come with the program.") { $0.open(GalleryOverlay()) },
    ScreenVerb(usage: "goto EVENT", help: "Go to an event.") { screen, word in
      guard let event = Int(word) else { return false }
      screen.run.seek(to: event)
      screen.settle()
      return true
    },
    doing("help", help: "Every key of the focused pane.") { $0.openHelp() },
    doing("legend", help: "Every mark on the screen and what it means.") { $0.open(LegendOverlay()) },
    naming("lesson NAME", help: "Open a lesson that comes with the program.") { $0.replaceRun(from: .lesson($1)) }
      .completing { $0.one(of: BuiltInLesson.all.map { ($0.name, $0.teaches) }) },
    switching("mouse", help: "Take the mouse, or leave it to the terminal.") {
      $0.preferences.isMouseOn = $1 ?? !$0.preferences.isMouseOn
      $0.effects.append(.mouse($0.preferences.isMouseOn))
    },
    ScreenVerb(usage: "names paper|etcd", help: "Name messages as the Raft paper does, or as etcd/raft does.") { screen, word in
      guard let names = MessageNames(rawValue: word) else { return false }
      screen.use(names)
      return true
    }.completing { $0.one(of: MessageNames.allCases.map { ($0.rawValue, "") }) },
    naming("open FILE", help: "Open a scenario file, or a built-in scenario by name.") { $0.replaceRun(from: .scenario($1)) }
      .completing { $0.one(of: BuiltInScenario.all.map { ($0.name, $0.title) }) },
    ordering("pause", help: "Stop the process of a real node. It keeps its memory."),
    switching("present", help: "Presenter mode: large words, few panes, and the keys that you press.") {
      $0.present($1 ?? !$0.presenter.isOn)
    },
    doing("quit", help: "Quit.") { $0.effects.append(.quit) },
    ordering("resume", help: "Let the paused process of a real node continue."),
    naming("save FILE", help: "Save this branch as a scenario file.") { $0.save(to: $1) },
    naming("theme NAME", help: "Paint with another theme.") { $0.effects.append(.theme($1)) }
      .completing { $0.one(of: $0.themeNames.map { ($0, "") }) },
    doing("tour", help: "Watch a 60-second tour.") { $0.startTour() },
  ]

  private static let explore = ScreenVerb(
    usage: "explore \(explorationBounds.joined(separator: " "))", help: "Search on from here for a schedule that breaks a safety property."
  ) {
    $0.explore($1)
    return true
  }.completing { $0.finished(by: ExploreOrder.settings.map { ("\($0.name)=", $0.help) }) }

  private static let export = ScreenVerb(
    usage: "export \(exportFormats.joined(separator: "|")) [\(parts)] FILE",
    help: "Write the run in another format, or this screen or a part of it as a picture."
  ) { $0.export($1) }
  .completing { typing in
    if typing.words.count == 2 && PictureFormat(rawValue: typing.words[0])?.hasParts == true {
      return typing.finished(by: ScreenPart.allCases.map { ("\($0.rawValue) ", $0.help) })
    }
    let runs: [Completion] = ExportFormat.allCases.map { ("\($0.rawValue) ", $0.help) }
    return typing.one(of: runs + PictureFormat.allCases.map { ("\($0.rawValue) ", $0.help) })
  }

  private static let exportFormats = ExportFormat.allCases.map(\.rawValue) + PictureFormat.allCases.map(\.rawValue)
  private static let parts = ScreenPart.allCases.map(\.rawValue).joined(separator: "|")
  private static let explorationBounds = (OnwardBounds.Setting.allCases.map(\.rawValue) + ["states"]).map { "[\($0)=N]" }
}
