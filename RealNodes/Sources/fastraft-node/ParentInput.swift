import Foundation
import RaftRecording

/// The pipe from whoever has started this process. Nobody else can write to it.
enum ParentInput {
  /// Passes on the orders that come. When the input ends, so does this process, as if it was asked to: nodes do not outlive their supervisor.
  ///
  /// - Parameter awaitingFirstOrders: whether it returns only after an empty line. A link that was cut must be so before a node sends anything.
  static func follow(awaitingFirstOrders: Bool = false, _ obey: @escaping @Sendable (ClusterOrder) -> Void = { _ in }) {
    while awaitingFirstOrders, let order = nextLine().flatMap(ClusterOrder.init) { obey(order) }
    Thread.detachNewThread {
      while let line = nextLine() { ClusterOrder(line).map(obey) }
      kill(getpid(), SIGTERM)
    }
  }

  /// Not `readLine`, which holds a lock that whoever flushes all streams waits for.
  private static func nextLine() -> String? {
    var line: [UInt8] = []
    while let byte = try? FileHandle.standardInput.read(upToCount: 1)?.first {
      if byte == UInt8(ascii: "\n") { return String(decoding: line, as: UTF8.self) }
      line.append(byte)
    }
    return nil
  }
}
