import Raft

extension NodeTable {
  /// The part of the message's fingerprint that names it in a schedule.
  func deliveryFingerprint(_ id: MessageID) -> UInt64 { exactMessageFingerprints[Int(id)].low & 0xFFFF_FFFF_FFFF }

  /// The message in flight that a step names.
  func message(_ delivery: Delivery, in state: SystemState) -> MessageID? {
    state.inFlight.first { deliveryFingerprint($0) == delivery.fingerprint }
  }

  /// The step in which the message arrives.
  func delivery(_ id: MessageID) -> Delivery {
    let message = message(id)
    let names = message.entries.map { Content.name(ofCode: Content.code(of: $0, nodeCount: nodeCount)) }
    return Delivery(fingerprint: deliveryFingerprint(id), message: message, names: names)
  }
}
