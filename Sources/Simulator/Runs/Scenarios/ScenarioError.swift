/// A syntax error in a scenario or lesson.
public struct ScenarioError: Error, Hashable, Sendable, CustomStringConvertible {
  public var file: String
  /// The line number, starting at 1.
  public var line: Int
  public var problem: CommandSyntaxError

  package init(file: String, line: Int, problem: CommandSyntaxError) {
    self.file = file
    self.line = line
    self.problem = problem
  }

  public var description: String { "\(file):\(line): \(problem)" }
}

/// Where and why a scenario or lesson failed while it ran.
public struct ScenarioFailure: Error, Hashable, Sendable, CustomStringConvertible {
  public var file: String
  public var line: Int
  public var message: String
  /// The number of the last event before the failure.
  public var event: Int

  package init(file: String, line: Int, message: String, event: Int) {
    self.file = file
    self.line = line
    self.message = message
    self.event = event
  }

  public var description: String { "\(file):\(line): \(message)" }
}

/// A likely mistake that does not stop a file from running.
public struct FileWarning: Hashable, Sendable {
  public var line: Int
  public var message: String

  package init(line: Int, message: String) {
    self.line = line
    self.message = message
  }
}
