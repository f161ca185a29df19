import Foundation
import Synchronization
import Testing

@Suite("Child processes", .hangLimit) struct SubprogramTests {
  /// A child that inherited a listening socket would keep its port in use, and a node could not restart there.
  @Test("An isolated child inherits no file that another thread opens while it starts") func inheritsNothing() async throws {
    let isDone = Atomic(false)
    async let opening: Void = withCheckedContinuation { waiter in
      Thread.detachNewThread {
        while !isDone.load(ordering: .relaxed) {
          let file = open("/dev/zero", O_RDONLY)
          usleep(100)
          close(file)
          usleep(100)
        }
        waiter.resume()
      }
    }
    defer { isDone.store(true, ordering: .relaxed) }
    for _ in 0..<100 {
      let listing = try await Shell.run(["ls", "-l", "/dev/fd/"])
      try #require(listing.status == 0 && !listing.output.contains("/dev/zero"), "\(listing.output)")
    }
    isDone.store(true, ordering: .relaxed)
    await opening
  }
}
