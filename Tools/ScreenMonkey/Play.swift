import Foundation
import Presentation
import RaftSession
import RaftSimulation
import RaftTranscripts
import TerminalUI

/// Prints a line without buffering, because the next action may crash the program.
func say(_ line: String) { FileHandle.standardOutput.write(Data((line + "\n").utf8)) }

/// One monkey test run, determined by its seed.
struct Play {
  let seed: UInt64
  let transcripts: [String]
  /// The indexes of the actions to perform, or nil for all of them.
  var chosen: Set<Int>?

  /// Performs `acts` random actions.
  ///
  /// - Returns: The number of events that the screen handled, and the problem found, if any.
  func run(acts: Int, telling: Bool) -> (eventCount: Int, problem: String?) {
    var maker = ActionGenerator(dice: SeededGenerator(seed: seed))
    let start = start(&maker.dice)
    if telling { say("  \(start.name)") }
    if let transcript = start.transcript { return run(HeadlessScreen(transcript), &maker, acts, telling) { _ in nil } }
    return run(HeadlessScreen(start.cluster), &maker, acts, telling) { cage in
      // Each Escape must close at least one dialog, and dialogs should never nest this deeply.
      for _ in 0..<40 where cage.model.nameOnTop != nil { cage.handle(.escape) }
      return cage.model.nameOnTop.map { "Escape does not lead out of \($0)" }
    }
  }

  private func run<Model>(
    _ cage: HeadlessScreen<Model>, _ maker: inout ActionGenerator, _ acts: Int, _ telling: Bool,
    _ check: (inout HeadlessScreen<Model>) -> String?
  ) -> (eventCount: Int, problem: String?) {
    var cage = cage
    for number in 0..<acts {
      let act = maker.act()
      if chosen?.contains(number) == false { continue }
      if telling { say("  \(number): \(act)") }
      cage.perform(act)
      if number % 50 == 49, let problem = check(&cage) { return (cage.eventCount, problem) }
    }
    cage.draw()
    return (cage.eventCount, check(&cage))
  }

  private struct Start {
    var name: String
    var cluster: ClusterScreen
    var transcript: TranscriptScreen?
  }

  private func start(_ dice: inout SeededGenerator) -> Start {
    let plain = ClusterScreen(run: Run(settings: ClusterSettings()))
    if dice.once(in: 12), !transcripts.isEmpty {
      let text = dice.one(of: transcripts)
      if let file = try? TranscriptFile(parsing: text, name: "t"), let screen = try? TranscriptScreen(file) {
        return Start(name: "transcript: \(text.prefix(200))", cluster: plain, transcript: screen)
      }
    }
    let scenario = dice.once(in: 4) ? dice.one(of: BuiltInScenario.all).text : made(&dice)
    var screen = plain
    do { try screen.load(scenario: scenario, from: "start") } catch { preconditionFailure("\(error) in \(scenario)") }
    return Start(name: "scenario: \(scenario.prefix(300))", cluster: screen)
  }

  /// Generates a scenario with one to nine nodes and random settings.
  private func made(_ dice: inout SeededGenerator) -> String {
    var words = ["cluster nodes=\(dice.number(1...9)) seed=\(dice.number(0...999))"]
    for word in ["classic", "prevote", "checkquorum", "volatile", "slow-disks", "leads-when-removed", "jitter=5000"] where dice.once(in: 4)
    {
      words.append(word)
    }
    let elected = dice.once(in: 4) ? "" : "campaign 1\nsettle\n"
    return words.joined(separator: " ") + "\n" + elected
  }
}
