import Dispatch
import Platform
import RaftRecording

/// Standard input, which is a pipe from the parent process.
enum ParentInput {
  /// Executes the fault commands that arrive. At the end of the input, the process shuts down, so nodes do not outlive their supervisor.
  ///
  /// - Parameter awaitingInitialFaults: whether to block until an empty line arrives, so that the faults that are already active apply
  ///   before the node sends its first message.
  static func follow(awaitingInitialFaults: Bool = false, _ execute: @escaping @Sendable (FaultCommand) -> Void = { _ in }) {
    while awaitingInitialFaults, let order = nextLine().flatMap(FaultCommand.init) { execute(order) }
    DispatchQueue(label: "parent-input").async {
      while let line = nextLine() { FaultCommand(line).map(execute) }
      kill(getpid(), SIGTERM)
    }
  }

  /// Reads a line. This avoids `readLine`, which holds a lock on standard input that would block `fflush(nil)`.
  private static func nextLine() -> String? {
    var line: [UInt8] = []
    while let byte = SystemFile.bytes(from: STDIN_FILENO, countMax: 1)?.first {
      if byte == UInt8(ascii: "\n") { return String(decoding: line, as: UTF8.self) }
      line.append(byte)
    }
    return nil
  }
}
