import CAllocationCounter
import Foundation

/// Measures the process's CPU time and heap allocations.
struct Meter {
  private let nanosecondsBefore = Meter.cpuNanoseconds
  private let allocationsBefore = fastraft_allocation_count()

  /// The CPU time since the meter was created.
  var nanoseconds: UInt64 { Meter.cpuNanoseconds - nanosecondsBefore }

  /// The number of heap allocations since the meter was created.
  var allocations: UInt64 { fastraft_allocation_count() - allocationsBefore }

  private static var cpuNanoseconds: UInt64 { time(of: CLOCK_PROCESS_CPUTIME_ID) }

  /// The CPU time of the current thread only.
  static var threadNanoseconds: UInt64 { time(of: CLOCK_THREAD_CPUTIME_ID) }

  private static func time(of clock: clockid_t) -> UInt64 {
    var time = timespec()
    clock_gettime(clock, &time)
    return UInt64(time.tv_sec) * 1_000_000_000 + UInt64(time.tv_nsec)
  }
}
