import Raft
import RaftRecording
import RaftSimulation

/// A run that has really happened, made from recordings of its nodes.
package struct RecordedSession: Sendable {
  /// Why no run can be made.
  package struct Problem: Error, CustomStringConvertible {
    package let description: String
  }

  /// So many inputs are read before there is a run. They tell how long a tick is, and take about a second.
  package static let openingInputCount = 100_000

  /// The run, as far as it was read at the beginning.
  package private(set) var run: Run
  /// Whether everything was read.
  package private(set) var isAtEnd = false
  private var merge: RecordingMerge
  private var steps = RecordedSteps()

  /// What the merge has found out so far.
  package var report: MergeReport { merge.report }

  /// Lets everything happen again.
  ///
  /// - Throws: ``Problem`` for nodes that the screen has no place for; ``MergeError``.
  package init(_ recordings: [Recording]) throws {
    try self.init(opening: recordings)
    while !isAtEnd {
      for event in readOn() { run.act(.recorded(event)) }
    }
  }

  /// Lets the beginning happen again; ``readOn(inputCount:)`` brings the rest.
  ///
  /// - Throws: ``Problem`` for nodes that the screen has no place for; ``MergeError``.
  package init(opening recordings: [Recording], inputCount: Int = openingInputCount) throws {
    if recordings.isEmpty { throw MergeError.nothing }
    var settings = try RecordedKind.settings(for: recordings.map { RecordedKind($0.heading) })
    merge = try RecordingMerge(recordings)
    run = Run(settings: settings)
    let events = readOn(inputCount: inputCount)
    if let tick = steps.tickMicroseconds { settings.tickMicroseconds = tick }
    run = Run(settings: settings)
    for event in events { run.act(.recorded(event)) }
  }

  /// The events that follow those that were handed out. The usual count takes about a hundredth of a second.
  package mutating func readOn(inputCount: Int = 1_000) -> [RecordedStep] {
    if isAtEnd { return [] }
    for _ in 0..<inputCount {
      guard let step = merge.next() else {
        isAtEnd = true
        return steps.finish()
      }
      steps.add(step)
    }
    return steps.takeSettled()
  }
}
