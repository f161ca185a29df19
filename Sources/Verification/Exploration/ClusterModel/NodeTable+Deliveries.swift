import Raft

extension NodeTable {
  /// Returns the low 48 bits of a message's fingerprint, which a schedule uses to refer to the message.
  func deliveryFingerprint(_ id: MessageID) -> UInt64 { exactMessageFingerprints[Int(id)].low & 0xFFFF_FFFF_FFFF }

  /// Finds the in-flight message that a delivery refers to.
  func message(_ delivery: Delivery, in state: SystemState) -> MessageID? {
    state.inFlight.first { deliveryFingerprint($0) == delivery.fingerprint }
  }

  /// Returns the delivery step for a message.
  func delivery(_ id: MessageID) -> Delivery {
    let message = message(id)
    let names = message.entries.map { Content.name(ofCode: Content.code(of: $0, nodeCount: nodeCount)) }
    return Delivery(fingerprint: deliveryFingerprint(id), message: message, names: names)
  }
}
