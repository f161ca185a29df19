import RaftExploration
import RaftInterchange

/// A command of the screen itself, beside those of the simulation.
package struct ScreenVerb: Sendable {
  var name: String
  /// How the whole line is written.
  package var usage: String
  /// What it does, in one line.
  package var help: String

  private static let exportFormats = ExportFormat.allCases.map(\.rawValue) + PictureFormat.allCases.map(\.rawValue)
  private static let parts = ScreenPart.allCases.map(\.rawValue).joined(separator: "|")
  private static let explorationBounds = (OnwardBounds.Setting.allCases.map(\.rawValue) + ["states"]).map { "[\($0)=N]" }

  /// All of them.
  package static let all: [ScreenVerb] = [
    ScreenVerb(
      name: "autoplay", usage: "autoplay [on|off]", help: "Play the recorded run by itself, with pauses. Without on or off, it switches."),
    ScreenVerb(name: "branch", usage: "branch NAME", help: "Name the current branch."),
    ScreenVerb(
      name: "compare", usage: "compare EVENT EVENT | compare BRANCH",
      help: "Two events of this branch, or two branches at the same event: the first difference."),
    ScreenVerb(name: "explain", usage: "explain WORD", help: "Explain a word or a rule: explain joint configuration, explain R10."),
    ScreenVerb(
      name: "explore", usage: "explore \(explorationBounds.joined(separator: " "))",
      help: "Search on from here for a schedule that breaks a safety property."),
    ScreenVerb(
      name: "export", usage: "export \(exportFormats.joined(separator: "|")) [\(parts)] FILE",
      help: "Write the run in another format, or this screen or a part of it as a picture."),
    ScreenVerb(name: "fail", usage: "fail NODE", help: "The disk of a real node fails at its next write, which ends the node."),
    ScreenVerb(name: "gallery", usage: "gallery", help: "The scenarios and lessons that come with the program."),
    ScreenVerb(name: "goto", usage: "goto EVENT", help: "Go to an event."),
    ScreenVerb(name: "help", usage: "help", help: "Every key of the focused pane."),
    ScreenVerb(name: "legend", usage: "legend", help: "Every mark on the screen and what it means."),
    ScreenVerb(name: "lesson", usage: "lesson NAME", help: "Open a lesson that comes with the program."),
    ScreenVerb(
      name: "mouse", usage: "mouse [on|off]", help: "Take the mouse, or leave it to the terminal. Without on or off, it switches."),
    ScreenVerb(
      name: "names", usage: "names paper|etcd", help: "Name messages as the Raft paper does, or as etcd/raft does."),
    ScreenVerb(name: "open", usage: "open FILE", help: "Open a scenario file, or a built-in scenario by name."),
    ScreenVerb(name: "pause", usage: "pause NODE", help: "Stop the process of a real node. It keeps its memory."),
    ScreenVerb(
      name: "present", usage: "present [on|off]",
      help: "Presenter mode: large words, few panes, and the keys that you press. Without on or off, it switches."),
    ScreenVerb(name: "quit", usage: "quit", help: "Quit."),
    ScreenVerb(name: "resume", usage: "resume NODE", help: "Let the paused process of a real node continue."),
    ScreenVerb(name: "save", usage: "save FILE", help: "Save this branch as a scenario file."),
    ScreenVerb(name: "theme", usage: "theme NAME", help: "Paint with another theme."),
  ]
}
