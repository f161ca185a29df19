import Foundation

/// A failed system call.
struct SystemError: Error, CustomStringConvertible {
  var description: String

  /// Takes the reason from `errno`.
  init(_ call: String) { description = "\(call): \(String(cString: strerror(errno)))" }
}
