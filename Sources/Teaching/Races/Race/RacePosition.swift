import Runs

/// What it takes to repeat a race up to some moment, besides the run that it was made from.
package struct RacePosition: Sendable {
  /// A command that the user gave during the race.
  package struct AddedStep: Sendable {
    /// Its place among all steps.
    let position: Int
    /// The time since the previous step, in microseconds.
    let gap: UInt64
    let followedIdle: Bool
    let command: Command
  }

  var options: RaceOptions
  var addedSteps: [AddedStep] = []
  var takenCount: Int = 0
  /// The events since the last step that was taken. Nil if both clusters have become idle.
  var eventCount: Int?
}
