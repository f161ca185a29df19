import ArgumentParser
import RaftExplanation
import RaftExport
import RaftLessons
import RaftSession
import RaftSimulation

/// `fastraft why`: what `w` and `W` say on the screen, without one.
struct WhyCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "why",
    abstract: "Say why an event of a scenario happened, or what is missing for something else to happen.",
    usage: "fastraft why <file> [--at <event>] [--not <subject>] [--json]",
    discussion: """
      Without --not it explains the event, or one line of it (--at 41.2): the rule, the numbers that were compared, the causes. With --not it says \
      what is missing right after the event. Say \"commit 3\" for an index to commit, or \"elect 2\" for a node to be elected. Say \"read 1\" for a read to be \
      answered, \"lag 3\" for a node to catch up, \"fast\" for the fast track to open. Without a number the likeliest is meant.
      """)

  @Argument(
    help: ArgumentHelp("A scenario file, the name of a built-in scenario, or a share token.", valueName: "file"),
    completion: Completions.scenarios)
  var file: String

  @Option(
    name: .long,
    help: ArgumentHelp(
      "The event, or a line of it. (default: the first broken safety property, else the last event, and with --not always that)",
      valueName: "event"))
  var at: String?

  @Option(
    name: .long,
    help: ArgumentHelp("What has not happened: commit, elect, read, lag or fast, with a number where one fits.", valueName: "subject"))
  var not: String?

  @Flag(name: .long, help: "Print JSON, one object a line.")
  var json = false

  func run() throws {
    // A claim that fails is often what the question is about, so the run is looked at all the same.
    var run = try Start(file: file, settings: ClusterSettings()).run
    // What is missing is asked of the end, whatever a scenario has expected on the way there.
    run.seek(to: not == nil ? run.cluster.violations.first?.event ?? run.eventCount : run.eventCount)
    let answer: WhyAnswer
    do throws(CommandFailure) { answer = try self.answer(&run) } catch {
      throw Failure(message: "why: \(error.message)", status: 64)
    }
    if json { return try Output.document(WhyExport.json(of: answer)) }
    for line in answer.lines { try Output.line(line) }
  }

  private func answer(_ run: inout Run) throws(CommandFailure) -> WhyAnswer {
    let place = try WhyQuestion(words: at.map { [$0] } ?? [], in: run)
    guard let not else { return run.answer(place) }
    if case .event(let event, _) = place { run.seek(to: event) }
    return run.answer(.notYet(try WhyQuestion.subject(not.split(separator: " ").map(String.init), in: run)))
  }
}
