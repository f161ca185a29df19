/// A signal that requests termination.
package enum ExitSignal: Int32, Hashable, Sendable {
  /// SIGHUP: the terminal was closed.
  case hangup = 1
  /// SIGINT: the user pressed Ctrl-C.
  case interrupt = 2
  /// SIGQUIT. Treated as a normal exit request, without a core dump.
  case quit = 3
  /// SIGTERM: another process asked the program to exit.
  case terminate = 15

  /// The conventional shell exit status for the signal: 129, 130, 131 or 143.
  package var exitStatus: Int32 { 128 + rawValue }
}
