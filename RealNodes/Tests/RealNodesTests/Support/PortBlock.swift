import Foundation
import Synchronization
import Testing

/// Ranges of free loopback ports. They are below the ephemeral range, so an outgoing connection cannot take the port of a node.
enum PortBlock {
  /// The first port of the cluster stored in `Tests/Compatibility`. It is fixed because that cluster's logs contain its addresses.
  static let compatibilityClusterPort = 23_000
  /// The same for the cluster of release 0.4.
  static let secondCompatibilityClusterPort = 23_400
  /// The same for the cluster of release 0.5.
  static let thirdCompatibilityClusterPort = 21_400
  /// The same for the two clusters of release 0.6.
  static let fourthCompatibilityClusterPort = 21_440
  /// The same for the two clusters of release 0.7.
  static let fifthCompatibilityClusterPort = 21_840
  /// The same for the two clusters of release 0.8.
  static let sixthCompatibilityClusterPort = 21_860
  /// The same for the two clusters of release 0.9.
  static let seventhCompatibilityClusterPort = 31_860
  /// The same for the two clusters of release 0.10.
  static let eighthCompatibilityClusterPort = 29_260
  /// The same for the two clusters of release 0.11.
  static let ninthCompatibilityClusterPort = 28_260
  /// The same for the two clusters of release 0.12.
  static let tenthCompatibilityClusterPort = 28_280
  /// The same for the two clusters of release 0.13.
  static let eleventhCompatibilityClusterPort = 29_080
  /// The same for the cluster of release 0.13 that has set data aside.
  static let setAsideClusterPort = 29_100

  private static let size = 320
  /// There must be more blocks than suites, because a test that waits for one may hold a thread that the others need. The gap is for the
  /// default ports of `serve` and `chaos`.
  private static let firstPorts = (Array(stride(from: 1_200, to: 6_600, by: size)) + stride(from: 8_080, to: 32_000, by: size)).filter {
    first in
    [
      compatibilityClusterPort, secondCompatibilityClusterPort, thirdCompatibilityClusterPort, fourthCompatibilityClusterPort,
      fifthCompatibilityClusterPort, sixthCompatibilityClusterPort, seventhCompatibilityClusterPort, eighthCompatibilityClusterPort,
      ninthCompatibilityClusterPort, tenthCompatibilityClusterPort, eleventhCompatibilityClusterPort, setAsideClusterPort,
    ]
    .allSatisfy { abs(first - $0) >= size }
  }
  private static let tried = Atomic(0)
  private static let claims = Mutex<[Int: LoopbackSocket]>([:])

  /// Reserves a range of ports by listening on the first one, so that other test processes skip the range too.
  ///
  /// - Returns: the first port. The others are for nodes.
  static func take(_ wanted: Int? = nil) -> Int {
    while true {
      let number = tried.add(1, ordering: .relaxed).newValue + Int(ProcessInfo.processInfo.processIdentifier)
      let first = wanted ?? firstPorts[number % firstPorts.count]
      let claim = LoopbackSocket()
      if claim.listens(on: first) && (first + 1..<first + size).allSatisfy(isFree) {
        claims.withLock { $0[first] = claim }
        return first
      }
      claim.hangUp()
      usleep(10_000)
    }
  }

  static func release(_ first: Int) { claims.withLock { $0.removeValue(forKey: first) }?.hangUp() }

  /// A process that another test is starting holds a copy of each listening socket for a moment, and a restart could not bind the port.
  static func waitUntilClosed(_ port: Int) async throws {
    try await eventually("the port is free") {
      let probe = LoopbackSocket()
      defer { probe.hangUp() }
      return !probe.connects(to: port)
    }
  }

  private static func isFree(_ port: Int) -> Bool {
    let probe = LoopbackSocket()
    defer { probe.hangUp() }
    return probe.listens(on: port)
  }
}
