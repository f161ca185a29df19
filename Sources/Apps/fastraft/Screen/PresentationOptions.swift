import ArgumentParser
import Lessons
import Platform
import Presentation
import UserFiles

/// Options for presenting a scenario or a lesson.
struct PresentationOptions: ParsableArguments {
  @Flag(name: .long, help: "Start in presenter mode. A scenario plays as a talk, and several lessons and talks as one lecture.")
  var present = false

  @Flag(
    name: .long,
    help: "Play a scenario or a lesson automatically, with pauses. If no file is given, play the built-in scenario first-steps.")
  var autoplay = false

  @Flag(name: .long, help: "Turn off the animation of messages.")
  var noMotion = false

  @OptionGroup var naming: NamesOption

  /// Whether `--present` or `--autoplay` was given.
  var isGiven: Bool { present || autoplay }
}

extension PresentationOptions {
  func apply(to screen: inout ClusterScreen, _ configuration: Configuration) throws {
    try applySettings(to: &screen, configuration)
    if present { screen.presentFromStart() }
    if autoplay { screen.autoplay(true) }
  }

  /// Applies the options that outlast a place, and loads the user's saved progress in the lessons.
  func applySettings(to screen: inout ClusterScreen, _ configuration: Configuration) throws {
    screen.isAnimationEnabled = !noMotion
    if let names = try naming.with(configuration) { screen.use(names) }
    screen.remember(LessonProgress(text: StateFile.lessons.read()))
  }
}

extension StateFile {
  /// The absolute path of the run that the user saved last.
  static var savedRun: StateFile { StateFile(named: "saved-run") { ProcessInfo.processInfo.environment[$0] } }

  /// Nil if no run has been saved, or its file is gone.
  static var savedRunPath: String? {
    let path = savedRun.read()
    return !path.isEmpty && TextFile.exists(path) ? path : nil
  }

  /// The user's progress in each lesson.
  static var lessons: StateFile { StateFile(named: "lessons") { ProcessInfo.processInfo.environment[$0] } }
}
