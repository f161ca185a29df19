import Runs

/// Makes a new branch from a run's actions, a piece at a time and on a copy of the run.
package protocol Reviser: Sendable {
  var progressText: String { get }
  /// What to keep if the user stops the work now.
  var bestSoFar: Run? { get }
  /// Does a few tens of milliseconds of work. Once all is done, returns the run on its new branch, which has a `Revision`.
  mutating func advance() throws(CommandFailure) -> Run?
}

extension Reviser {
  static var eventsPerPiece: Int { 1000 }
}

extension Expectation {
  /// Parses the condition that a command has as its argument.
  static func parse(argument: String, usage: String) throws(CommandFailure) -> Expectation {
    do { return try parse(argument, usage: usage).expectation } catch { throw CommandFailure(.syntax, error.description) }
  }
}
