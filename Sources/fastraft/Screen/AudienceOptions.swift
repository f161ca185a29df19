import ArgumentParser
import Platform
import Presentation
import UserFiles

/// What helps before an audience: the options of what plays a scenario or a lesson on the screen.
struct AudienceOptions: ParsableArguments {
  @Flag(name: .long, help: "Presenter mode: large words, few panes, and the keys that you press.")
  var present = false

  @Flag(
    name: .long,
    help: "Play a scenario or a lesson by itself, with pauses. Without a file, play the scenario first-steps.")
  var autoplay = false

  @Flag(name: .long, help: "Show each step at once, without messages that travel.")
  var noMotion = false

  @OptionGroup var naming: NamesOption

  /// Whether any was given that is for a room that watches.
  var isGiven: Bool { present || autoplay }
}

extension ClusterScreen {
  /// Begins as the options ask for.
  mutating func begin(with options: AudienceOptions, _ configuration: Configuration) throws {
    hasMotion = !options.noMotion
    if let names = try options.naming.with(configuration) { use(names) }
    remember(LessonProgress(text: StateFile.lessons.read()))
    if options.present { present(true) }
    if options.autoplay { autoplay(true) }
  }
}

extension StateFile {
  /// How far a person has read in each lesson.
  static var lessons: StateFile { StateFile(named: "lessons") { ProcessInfo.processInfo.environment[$0] } }
}
