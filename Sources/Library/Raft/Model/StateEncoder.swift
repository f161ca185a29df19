/// Hashes the fields of a state into a fingerprint that is stable across machines and processes.
@usableFromInline
package struct StateEncoder: Sendable {
  /// The fingerprint of everything encoded so far.
  @usableFromInline package var fingerprint = Fingerprint()
  @usableFromInline package let omissions: StateOmissions
  /// The mapping that replaces identifiers for symmetry reduction, or nil to encode identifiers as they are.
  @usableFromInline package let aliases: (any StateAliases)?

  @inlinable
  package init(omitting omissions: StateOmissions = [], aliases: (any StateAliases)? = nil) {
    self.omissions = omissions
    self.aliases = aliases
  }

  @inlinable
  package func omits(_ part: StateOmissions) -> Bool { omissions.contains(part) }

  @inlinable @inline(__always)
  package mutating func encode(_ number: UInt64) { fingerprint.combine(number) }

  @inlinable @inline(__always)
  package mutating func encode(_ number: Int) { fingerprint.combine(UInt64(bitPattern: Int64(number))) }

  @inlinable @inline(__always)
  package mutating func encode(_ term: Term) { fingerprint.combine(term.value) }

  @inlinable @inline(__always)
  package mutating func encode(_ node: NodeID) { fingerprint.combine(aliases?.alias(of: node) ?? node.value) }

  @inlinable @inline(__always)
  package mutating func encode(_ value: Bool) { fingerprint.combine(value ? 1 : 0) }

  @inlinable @inline(__always)
  package mutating func encode<Value: RawRepresentable<UInt8>>(_ value: Value) { fingerprint.combine(UInt64(value.rawValue)) }

  /// Encodes the bytes with a length prefix.
  @usableFromInline package mutating func encode(_ bytes: [UInt8]) {
    encode(bytes.count)
    bytes.withUnsafeBytes { buffer in
      var position = 0
      while position + 8 <= buffer.count {
        fingerprint.combine(UInt64(littleEndian: buffer.loadUnaligned(fromByteOffset: position, as: UInt64.self)))
        position += 8
      }
      if position == buffer.count { return }
      fingerprint.combine(buffer[position...].reduce(0) { $0 << 8 | UInt64($1) })
    }
  }

  /// Encodes the string as UTF-8.
  package mutating func encode(_ text: String) { encode(Array(text.utf8)) }
}

extension StateEncoder {
  /// Encodes a node's start count, or the number that replaces it under symmetry reduction.
  package mutating func encode(incarnation: UInt64) { encode(aliases?.alias(ofIncarnation: incarnation) ?? incarnation) }

  /// Encodes a list that is sorted by node ID. If symmetry reduction replaces the IDs (`aliases`), the list is encoded as unordered,
  /// because its order would depend on the real IDs.
  package mutating func encode(byName states: [some StateEncodable]) {
    if aliases == nil { encode(states) } else { encode(unordered: states) }
  }

  /// Selects which of a leader's or candidate's per-peer records to encode. With symmetry reduction (`aliases`), only the records for
  /// `StateAliases.peer` are selected. Otherwise all records are.
  package func known<Item>(_ items: [Item], of node: (Item) -> NodeID) -> [Item] {
    guard let peer = aliases?.peer else { return items }
    return items.filter { node($0) == peer }
  }

  package mutating func encode(_ state: some StateEncodable) { state.encode(into: &self) }

  package mutating func encode<State: StateEncodable>(_ state: State?) {
    encode(state != nil)
    state?.encode(into: &self)
  }

  /// Encodes the count, followed by the states in order.
  package mutating func encode<States: Collection>(_ states: States) where States.Element: StateEncodable {
    encode(states.count)
    for state in states { state.encode(into: &self) }
  }

  /// Encodes the count and the states, independently of their order.
  package mutating func encode<States: Collection>(unordered states: States) where States.Element: StateEncodable {
    encode(states.count)
    var sum = Fingerprint()
    for state in states {
      var encoder = StateEncoder(omitting: omissions, aliases: aliases)
      state.encode(into: &encoder)
      sum.add(encoder.fingerprint)
    }
    fingerprint.combine(sum)
  }
}
