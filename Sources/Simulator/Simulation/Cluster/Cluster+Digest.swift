import Raft

extension Cluster: StateEncodable {
  /// A hash of all state that can affect the cluster's future behavior. It is the same on every machine and excludes recorded history.
  package var digest: UInt64 { fingerprint().high }

  package func encode(into encoder: inout StateEncoder) {
    encode(into: &encoder, nodes: nodes.map { $0.fingerprint(omitting: encoder.omissions) })
  }

  /// Encodes the cluster using precomputed node fingerprints.
  package func encode(into encoder: inout StateEncoder, nodes: [Fingerprint]) {
    for node in nodes { encoder.fingerprint.combine(node) }
    encoder.encode(network)
    encoder.encode(fastProposalsOn)
    if !encoder.omits(.clocks) {
      encoder.encode(time)
      encoder.encode(nextTickAt)
    }
    if encoder.omits(.counts) { return }
    encoder.encode(readCount)
    encoder.encode(requestCounts)
  }
}
