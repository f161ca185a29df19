import ArgumentParser

/// The root command.
struct Fastraft: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "fastraft",
    abstract: "Watch a cluster in the terminal to see how Raft and Fast Raft work, fail and recover.",
    usage: """
      \(screenUsage)
      \(runUsage)
      """,
    discussion: """
      fastraft                              Play with a cluster of five nodes.
      fastraft lesson raft-in-ten-minutes   Learn Raft.
      fastraft fast-raft-in-ten-minutes     See what Fast Raft changes.

      On the screen, press ? to list the keys, and q to quit.

      <file> is a scenario file or the name of a built-in scenario. fastraft run --list lists the built-in ones. The screen steps through \
      the scenario. fastraft run checks scenarios without a screen.

      Exit status: 0 success; 1 an expectation or a safety property failed; 2 a file or the environment is unusable; 3 a search \
      stopped before it was complete; 64 a bad argument.
      """,
    version: Version.text,
    subcommands: [Show.self],
    groupedSubcommands: Subcommands.groups,
    defaultSubcommand: Show.self)

  static let screenUsage: String = "fastraft [<file> ...] <options>"
  static let runUsage = "fastraft run [<file> ...] [--list] [--quiet] [--trace <path>]"

  @OptionGroup var options: ScreenOptions

  @OptionGroup var look: DisplayOptions

  @OptionGroup var audience: PresentationOptions
}
