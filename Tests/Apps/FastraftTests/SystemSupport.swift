import Foundation
import Testing

/// System features that some tests need, and the reason to report when a test is skipped because a feature is missing.
enum SystemSupport {
  /// Whether /proc shows the system call that a process is blocked in.
  static let canInspectSyscalls = FileManager.default.fileExists(atPath: "/proc/self/syscall")
  static let tellsNoCalls: Comment = "/proc/self/syscall is missing; the test needs it to see where the program blocks"

  /// Whether there is a device on which every write fails.
  static let hasFullDevice = FileManager.default.fileExists(atPath: "/dev/full")
  static let hasNoFullDevice: Comment = "there is no /dev/full, which the test writes to"
}
