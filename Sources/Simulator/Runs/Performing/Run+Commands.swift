import Raft
import Simulation

extension Run {
  /// Returns the command that produces `input` in the current state. The command selects messages by pattern rather than by number, so it
  /// stays valid when earlier events are edited.
  package func stableCommand(for input: Input) -> Command { Command(for: input, stableIn: self) }

  /// A value to suggest for the next proposal: the first of `x`, `y`, `z` and so on that has not been proposed in this run.
  package var suggestedValue: String { suggestedValues(count: 1)[0] }

  /// Returns `count` distinct values that have not been proposed in this run. Takes time linear in the number of proposals.
  package func suggestedValues(count: Int) -> [String] {
    // Leave out "a" and "i", because in an explanation they could be mistaken for English words.
    let letters = "xyzuvwbcdefghjklmnopqrst".map(String.init)
    // Requests from real clients are not in `cluster.requests`, so for a recorded run also exclude recently committed values.
    let used = Set(cluster.requests.map { $0.value.tag } + (settings.isRecorded ? cluster.commits.records.suffix(200).map { $0.tag } : []))
    var values: [String] = []
    var round = 0
    while values.count < count {
      values += letters.map { round == 0 ? $0 : "\($0)\(round)" }.filter { !used.contains($0) }.prefix(count - values.count)
      round += 1
    }
    return values
  }
}

extension Command {
  /// What the command would apply at the run's cursor. Nil if it is impossible there, or finds its inputs only as it runs.
  func inputs(in run: Run) -> [Input]? {
    guard case .inputs(let resolve) = behavior else { return nil }
    return try? resolve(run)
  }
}
