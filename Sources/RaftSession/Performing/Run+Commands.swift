import Raft
import RaftSimulation

extension Run {
  /// The command that does the same as an input in the present state, and still means it after the events before it have changed: messages
  /// are named by link, kind and index instead of by number.
  package func lastingCommand(for input: Input) -> Command { Command(for: input, lastingIn: self) }

  /// A value that nobody has proposed in this run: `a` to `z`, then `a1`, `b1` and so on.
  public var suggestedValue: String { suggestedValues(count: 1)[0] }

  /// So many different values that nobody has proposed in this run. Complexity: linear in the proposals so far.
  public func suggestedValues(count: Int) -> [String] {
    // Sentences name values, and there "a" would read as an article.
    let letters = "xyzuvwbcdefghjklmnopqrst".map(String.init)
    // The clients of real nodes are known by what they have got committed only.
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
