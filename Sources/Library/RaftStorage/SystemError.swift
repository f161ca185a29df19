#if canImport(Darwin)
  import Darwin
#elseif canImport(Musl)
  import Musl
#else
  import Glibc
#endif

/// A failed system call.
public struct SystemError: Error, Hashable, Sendable, CustomStringConvertible {
  /// The operation, such as `write`.
  public var call: String
  /// The file or directory.
  public var path: String
  /// The value of `errno`.
  public var number: Int32

  init(_ call: String, _ path: String) { self.init(call, path, number: errno) }

  package init(_ call: String, _ path: String, number: Int32) {
    self.call = call
    self.path = path
    self.number = number
  }

  var isMissingFile: Bool { number == ENOENT }
  /// Whether the process has run out of file descriptors or memory, which says nothing about the file.
  var isShortage: Bool { [EMFILE, ENFILE, ENOMEM].contains(number) }

  /// The error in one line.
  public var description: String { "\(call) \(path): \(String(cString: strerror(number)))" }
}
