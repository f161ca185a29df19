#if canImport(Testing)
  import Dispatch
  import Testing

  /// Runs a suite on a thread of its own. Tests share one thread per core, so a test that waits for a program would leave a core idle.
  package struct OwnThread: SuiteTrait, TestScoping {
    private final class QueueExecutor: TaskExecutor {
      private let queue = DispatchQueue(label: "suite")

      func enqueue(_ job: consuming ExecutorJob) {
        let job = UnownedJob(job)
        queue.async { job.runSynchronously(on: self.asUnownedTaskExecutor()) }
      }
    }

    package func provideScope(for test: Test, testCase: Test.Case?, performing function: @Sendable () async throws -> Void) async throws {
      try await withTaskExecutorPreference(QueueExecutor(), operation: function)
    }
  }

  extension SuiteTrait where Self == OwnThread {
    package static var ownThread: Self { OwnThread() }
  }

  extension Trait where Self == ConditionTrait {
    /// For a slow test that has no smaller form. See ``Sample``.
    package static var fullRunOnly: Self { .enabled(if: Sample.isFull, "slow; FASTRAFT_FULL=1 runs it") }
  }
#else
  // A plain `swift build` compiles this target too, perhaps with an SDK that lacks the testing library.
#endif
