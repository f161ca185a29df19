/// The arguments of `load`.
package struct LoadPlan: Hashable, Sendable {
  package static let requestCountMax: Int = 10_000

  package var requestCount: Int
  /// The nodes that get the requests. Empty for all of them.
  var nodes: [NodeSelector] = []
  /// The mean time between two requests. Nil for a time that suits the network.
  var spacingMicroseconds: UInt64?
  var hasCrashes: Bool = false
}
