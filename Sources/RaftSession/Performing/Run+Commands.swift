import Raft
import RaftSimulation

extension Run {
  /// The command for an input in the current state. It identifies messages by pattern, so it survives edits to earlier events.
  package func stableCommand(for input: Input) -> Command { Command(for: input, stableIn: self) }

  /// A value that has not been proposed in this run: `x`, `y`, `z` and so on.
  public var suggestedValue: String { suggestedValues(count: 1)[0] }

  /// Distinct values that have not been proposed in this run. Linear in the number of proposals.
  public func suggestedValues(count: Int) -> [String] {
    // "a" and "i" are left out, because in a sentence they read as words.
    let letters = "xyzuvwbcdefghjklmnopqrst".map(String.init)
    // The requests of real clients are not recorded, only their commits.
    let used = Set(cluster.requests.map(\.value.tag) + (settings.isRecorded ? cluster.commits.records.suffix(200).map(\.tag) : []))
    var values: [String] = []
    var round = 0
    while values.count < count {
      values += letters.map { round == 0 ? $0 : "\($0)\(round)" }.filter { !used.contains($0) }.prefix(count - values.count)
      round += 1
    }
    return values
  }
}
