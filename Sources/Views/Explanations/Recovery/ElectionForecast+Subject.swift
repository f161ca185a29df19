import Raft
import Simulation

// What a reader of the forecast wants to see first.
extension ElectionForecast {
  /// One of the values at an open index.
  package struct Subject: Sendable {
    /// A position in ``ElectionForecast/indexes``.
    package let position: Int
    /// A position in ``OpenIndex/values``.
    let value: Int
  }

  /// The client's value that the forecast should open on, or else a no-op. Nil if no index is open.
  ///
  /// - Parameter followed: The value of the request that the user follows.
  package func subject(followed: EntryValue?) -> Subject? {
    let subjects = indexes.indices.flatMap { position in indexes[position].values.indices.map { Subject(position: position, value: $0) } }
    func interest(in subject: Subject) -> [Int] {
      let value = indexes[subject.position].values[subject.value]
      let traits = [EntryValue(value.entry) == followed, !value.entry.data.isEmpty, isInDoubt(at: subject.position)]
      return traits.map { $0 ? 1 : 0 } + [-subject.position, value.isCommitted ? 1 : 0, value.holders.count]
    }
    return subjects.max { interest(in: $0).lexicographicallyPrecedes(interest(in: $1)) }
  }

  /// The positions of the rows that lose a value or, if none does, that come closest to it. Those with the fewest repairs come first.
  package func closestRows(toLosing subject: Subject) -> [Int] {
    let margins = rows.map { row in
      let choice = row.outcome.choices[subject.position]
      guard choice.kept == subject.value else { return 0 }
      return choice.usesReports ? 1 + choice.reportCount(of: subject.value) : Int.max
    }
    let least = margins.min()
    return margins.indices.filter { margins[$0] == least }
  }
}
