import Simulation

/// The median numbers of message delays until the commit and until the answer.
package struct MedianDelays: Hashable, Sendable {
  package let committed: Int
  package let answered: Int

  /// Nil if no write was answered.
  init?(_ requests: [RequestRecord]) {
    let commits = requests.compactMap { $0.commit?.path.count }.sorted()
    let answers = requests.compactMap { $0.answer?.path.count }.sorted()
    guard !commits.isEmpty, !answers.isEmpty else { return nil }
    committed = commits[(commits.count - 1) / 2]
    answered = answers[(answers.count - 1) / 2]
  }
}
