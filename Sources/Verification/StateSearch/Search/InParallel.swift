#if hasFeature(Embedded)
  /// The browser runs the module on one thread, so the calls are made in turn.
  @usableFromInline
  func inParallel(count: Int, _ body: @Sendable (Int) -> Void) { for position in 0..<count { body(position) } }
#else
  import Dispatch

  /// Calls `body` with each number below `count`, on several threads, and waits for all the calls.
  @usableFromInline
  func inParallel(count: Int, _ body: @Sendable (Int) -> Void) { DispatchQueue.concurrentPerform(iterations: count, execute: body) }
#endif
