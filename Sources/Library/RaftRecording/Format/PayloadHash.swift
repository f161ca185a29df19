import Raft

/// The replacement for a redacted payload: a hash of up to 8 bytes, stored along with the payload's length.
///
/// Equal payloads have equal hashes across all nodes' recordings. The hash lets a reader confirm a guessed payload, but reveals nothing
/// else.
enum PayloadHash {
  /// Returns the hash to record in place of `payload`.
  static func kept(of payload: [UInt8]) -> [UInt8] {
    var encoder = StateEncoder()
    encoder.encode(payload)
    let digest = encoder.fingerprint.high
    return (0..<min(payload.count, 8)).map { UInt8(truncatingIfNeeded: digest >> (8 * UInt64($0))) }
  }
}

extension Entry {
  /// Applies `change` to the payload if it is application data. If the entry carries a digest instead of its payload, replaces the digest
  /// with a placeholder.
  mutating func changePayload(_ change: (inout [UInt8]) -> Void) {
    if kind == .normal && !data.isEmpty { change(&data) }
    // A replay has only redacted payloads, so it could not reproduce the real digest.
    if lacksPayload { payloadDigest = PayloadDigest.placeholder }
  }
}

extension Message {
  /// Applies `change` to every application payload in the message, in a deterministic order.
  mutating func changePayloads(_ change: (inout [UInt8]) -> Void) {
    for position in entries.indices { entries[position].changePayload(change) }
    if var snapshot, !snapshot.data.isEmpty {
      change(&snapshot.data)
      self.snapshot = snapshot
    }
    if !slotWrites.isEmpty {
      slotWrites = slotWrites.map { write in
        guard case .insert(var entry) = write else { return write }
        entry.changePayload(change)
        return .insert(entry)
      }
    }
    if !responses.isEmpty {
      var changed = responses
      for position in changed.indices { changed[position].changePayloads(change) }
      responses = changed
    }
  }
}
