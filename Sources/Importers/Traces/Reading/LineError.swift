import TextFormats

/// Why a line is not a valid event.
struct LineError: Error {
  let cause: String
  /// Whether the line is not valid JSON, as happens when two threads print at once. Otherwise the print statement is wrong.
  let isGarbled: Bool
  let isIndexBelowOne: Bool

  init(_ cause: String, isGarbled: Bool = false, isIndexBelowOne: Bool = false) {
    self.cause = cause
    self.isGarbled = isGarbled
    self.isIndexBelowOne = isIndexBelowOne
  }

  init(_ problem: JSONScanner.Problem, in line: JSONScanner) {
    let cause: String = "invalid JSON at byte \(problem.position + 1); expected \(problem.expected)"
    self.init(problem.position >= line.bytes.count ? "the line ends inside its JSON object" : cause, isGarbled: true)
  }
}
