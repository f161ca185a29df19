import Foundation

/// The most memory that this process has had resident.
enum PeakMemory {
  static var bytes: Double {
    var usage: rusage = rusage()
    getrusage(0, &usage)
    #if canImport(Darwin)
      return Double(usage.ru_maxrss)
    #else
      return Double(usage.ru_maxrss) * 1024
    #endif
  }
}
