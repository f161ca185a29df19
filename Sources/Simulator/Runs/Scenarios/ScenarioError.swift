/// A syntax error in a scenario or lesson.
package struct ScenarioError: Error, Hashable, Sendable, CustomStringConvertible {
  package var file: String
  /// The line number, starting at 1.
  package var line: Int
  package var problem: CommandSyntaxError

  package init(file: String, line: Int, problem: CommandSyntaxError) {
    self.file = file
    self.line = line
    self.problem = problem
  }

  package var description: String { "\(file):\(line): \(problem)" }
}

/// Where and why a scenario or lesson failed while it ran.
package struct ScenarioFailure: Error, Hashable, Sendable, CustomStringConvertible {
  package var file: String
  package var line: Int
  package var message: String
  /// The number of the last event before the failure.
  package var event: Int

  package init(file: String, line: Int, message: String, event: Int) {
    self.file = file
    self.line = line
    self.message = message
    self.event = event
  }

  package var description: String { "\(file):\(line): \(message)" }
}

/// A likely mistake that does not stop a file from running.
package struct FileWarning: Hashable, Sendable {
  package var line: Int
  package var message: String

  package init(line: Int, message: String) {
    self.line = line
    self.message = message
  }
}
