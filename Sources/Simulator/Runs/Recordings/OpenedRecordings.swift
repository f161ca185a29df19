import Raft
import RaftRecording
import Simulation

/// A run built from the recordings of real nodes.
package struct OpenedRecordings: Sendable {
  package struct Problem: Error, CustomStringConvertible {
    package let description: String
  }

  /// The number of recorded inputs to read before the run is first displayed. These inputs are used to measure the tick interval, and
  /// replaying them takes about a second.
  package static let openingInputCount = 100_000

  /// A run containing the events that the initializer read.
  package private(set) var run: Run
  package private(set) var isAtEnd = false
  private var merge: RecordingMerge
  private var steps = RecordedSteps()

  package var report: MergeReport { merge.report }

  /// Replays the recordings to their end.
  ///
  /// - Throws: ``Problem`` if the recordings exceed the screen's limits, and ``MergeError`` if they cannot be merged.
  package init(_ recordings: [Recording]) throws {
    try self.init(opening: recordings)
    while !isAtEnd {
      for event in readMore() { run.apply(.recorded(event)) }
    }
  }

  /// Replays only the first `inputCount` inputs of the recordings. Call ``readMore(inputCount:)`` to get the rest.
  ///
  /// - Throws: ``Problem`` if the recordings exceed the screen's limits, and ``MergeError`` if they cannot be merged.
  package init(opening recordings: [Recording], inputCount: Int = openingInputCount) throws {
    if recordings.isEmpty { throw MergeError.nothing }
    var settings = try RecordedNodeTraits.settings(for: recordings.map { RecordedNodeTraits($0.header) })
    merge = try RecordingMerge(recordings)
    run = Run(settings: settings)
    let events = readMore(inputCount: inputCount)
    if let tick = steps.tickMicroseconds { settings.tickMicroseconds = tick }
    run = Run(settings: settings)
    for event in events { run.apply(.recorded(event)) }
  }

  /// Reads up to `inputCount` more recorded inputs and returns the completed events. The default count takes about 10 ms.
  package mutating func readMore(inputCount: Int = 1_000) -> [RecordedStep] {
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
