import Synchronization

/// A shared counter that lets a test wait for progress instead of sleeping for a fixed time.
final class Counter: Sendable {
  private let count = Atomic(0)

  var value: Int { count.load(ordering: .relaxed) }

  func add() { count.add(1, ordering: .relaxed) }

  /// Waits until the counter has grown by the given amount.
  func wait(for more: Int) async throws {
    let end = count.load(ordering: .relaxed) + more
    while count.load(ordering: .relaxed) < end { try await Task.sleep(for: .milliseconds(10)) }
  }
}
