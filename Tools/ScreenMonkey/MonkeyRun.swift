import Exports
import Foundation
import Presentation
import Raft
import Runs
import Simulation
import TerminalUI
import Traces
import Transcripts

/// Prints a line without buffering, because the next action may crash the program.
func printUnbuffered(_ line: String) { FileHandle.standardOutput.write(Data((line + "\n").utf8)) }

/// One monkey test run, determined by its seed.
struct MonkeyRun {
  let seed: UInt64
  let transcripts: [String]
  /// The indexes of the actions to perform, or nil for all of them.
  var chosen: Set<Int>?

  /// Performs `actionCount` random actions.
  ///
  /// - Returns: The number of events that the screen handled, and the problem found, if any.
  func run(actionCount: Int, isVerbose: Bool) -> (eventCount: Int, problem: String?) {
    var generator = ActionGenerator(random: SeededGenerator(seed: seed))
    let start = start(&generator.random)
    if isVerbose { printUnbuffered("  \(start.name)") }
    let home = MonkeyHome()
    // Of three seeds, one edits a talk in one terminal, and one in two.
    let isAuthor = seed % 3 != 1
    let terminalCount = seed % 3 == 2 ? 2 : 1
    var author = AuthorGenerator(random: SeededGenerator(seed: ~seed))
    var terminals = (0..<terminalCount).map { _ in HeadlessScreen(start.screen, home: home, isAlone: terminalCount == 1) }
    if isAuthor {
      let talk = author.talk()
      if isVerbose { printUnbuffered(talk) }
      home.edit(adding: talk)
      for position in terminals.indices { terminals[position].perform(.type(":open talk.fastraft\n")) }
    }
    var result: (eventCount: Int, problem: String?) {
      (terminals.reduce(0) { $0 + $1.eventCount }, terminals.compactMap { $0.problem }.first)
    }
    // An author's action has more keys, and may run the whole talk again.
    for number in 0..<(isAuthor ? actionCount / 2 : actionCount) {
      let action = isAuthor && !author.random.once(in: 6) ? author.nextAction() : generator.nextAction()
      let position = author.random.number(0...terminalCount - 1)
      if chosen?.contains(number) == false { continue }
      if isVerbose { printUnbuffered("  \(number), terminal \(position + 1): \(action)") }
      terminals[position].perform(action)
      if number % 5 == 4 { terminals[position].writeCopies() }
      if number % 50 == 49 { check(&terminals[position]) }
      if result.problem != nil { return result }
    }
    for position in terminals.indices {
      terminals[position].draw()
      check(&terminals[position])
      terminals[position].checkSaving()
      terminals[position].writeCopies()
      terminals[position].startAgain()
    }
    return result
  }

  private func check(_ headless: inout HeadlessScreen) {
    headless.closeEverything()
    headless.checkHelp()
  }

  private func start(_ random: inout SeededGenerator) -> (name: String, screen: ClusterScreen) {
    if random.once(in: 12), !transcripts.isEmpty {
      let text = random.one(of: transcripts)
      if let file = try? TranscriptFile(parsing: text, name: "t"), let screen = try? ClusterScreen(transcript: file) {
        return ("transcript: \(text.prefix(200))", screen)
      }
    }
    let scenario = random.once(in: 4) ? random.one(of: BuiltInScenario.all).text : randomScenario(&random)
    var screen = ClusterScreen(run: Run(settings: ClusterSettings()))
    do { try screen.load(scenario: scenario, from: "start") } catch { preconditionFailure("\(error) in \(scenario)") }
    if random.once(in: 8), let run = screen.simulatedRun, let runs = try? TraceReader.runs(in: TraceExport.text(of: run)), !runs.isEmpty {
      return ("trace of: \(scenario.prefix(300))", ClusterScreen(trace: runs, title: "t"))
    }
    return ("scenario: \(scenario.prefix(300))", screen)
  }

  /// Generates a scenario with one to nine nodes and random settings.
  private func randomScenario(_ random: inout SeededGenerator) -> String {
    var words = ["cluster nodes=\(random.number(1...9)) seed=\(random.number(0...999)) rules=\(Release.current.name)"]
    for word in ["classic", "prevote", "checkquorum", "volatile", "slow-disks", "leads-when-removed", "jitter=5ms"]
    where random.once(in: 4) {
      words.append(word)
    }
    let elected = random.once(in: 4) ? "" : "campaign 1\nsettle\n"
    return words.joined(separator: " ") + "\n" + elected
  }
}
