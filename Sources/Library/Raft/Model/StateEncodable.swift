/// A type whose state can be fingerprinted.
///
/// Each type declares once, next to its fields, what makes up its state. That declaration is used to compute digests of simulation runs,
/// to check that a shared run replays identically, to compare states and to search state spaces. A test mutates every stored field and
/// checks that the encoding changes. The test lists the exempt fields, with a reason for each.
package protocol StateEncodable {
  /// Encodes every field that can affect future behavior, in a fixed order.
  func encode(into encoder: inout StateEncoder)
}

extension StateEncodable {
  /// Returns the fingerprint of the state, excluding `omissions`.
  package func fingerprint(omitting omissions: StateOmissions = [], aliases: (any StateAliases)? = nil) -> Fingerprint {
    var encoder = StateEncoder(omitting: omissions, aliases: aliases)
    encode(into: &encoder)
    return encoder.fingerprint
  }
}

extension UInt64: StateEncodable {
  package func encode(into encoder: inout StateEncoder) { encoder.encode(self) }
}

extension NodeID: StateEncodable {
  package func encode(into encoder: inout StateEncoder) { encoder.encode(self) }
}
