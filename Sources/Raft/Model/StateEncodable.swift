/// Something whose state can be told from others.
///
/// A type says once, beside its fields, what belongs to its state. The digest of a run, the check of a share token, the comparison of two
/// states and the fingerprints of all searches come from that. A test changes each stored field and asks whether the
/// encoding notices; what it need not notice stands in a list there, with the reason.
package protocol StateEncodable {
  /// Hands over every field that can influence what happens next, in a fixed order.
  func encode(into encoder: inout StateEncoder)
}

extension StateEncodable {
  /// The fingerprint of the state, without what is to be left out.
  package func fingerprint(omitting omissions: StateOmissions = [], aliases: (any StateAliases)? = nil) -> Fingerprint {
    var encoder = StateEncoder(omitting: omissions, aliases: aliases)
    encode(into: &encoder)
    return encoder.fingerprint
  }
}

extension UInt64: StateEncodable {
  /// The number itself.
  package func encode(into encoder: inout StateEncoder) { encoder.encode(self) }
}

extension NodeID: StateEncodable {
  /// The node's number.
  package func encode(into encoder: inout StateEncoder) { encoder.encode(self) }
}
