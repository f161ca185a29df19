/// An error that ends the program.
struct Failure: Error, CustomStringConvertible {
  /// The error message, as a single line without the program's name.
  var message: String
  /// The exit status: 1 if an expectation or safety property failed, 2 if a file or the environment is unusable, 64 for a bad argument.
  var status: Int32

  var description: String { message }

  static func unusable(_ message: String) -> Failure { Failure(message: message, status: 2) }
  static func failed(_ message: String) -> Failure { Failure(message: message, status: 1) }
}
