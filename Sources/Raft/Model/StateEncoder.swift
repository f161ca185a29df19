/// Takes the fields of a state and makes a fingerprint of them, the same on every machine and in every process.
@usableFromInline
package struct StateEncoder: Sendable {
  /// Of everything that was handed over so far.
  @usableFromInline package var fingerprint = Fingerprint()
  /// What is to be left out.
  @usableFromInline package let omissions: StateOmissions
  /// What stands for names; nil where they count.
  @usableFromInline package let aliases: (any StateAliases)?

  /// Begins with nothing.
  @inlinable
  package init(omitting omissions: StateOmissions = [], aliases: (any StateAliases)? = nil) {
    self.omissions = omissions
    self.aliases = aliases
  }

  /// Whether something is to be left out.
  @inlinable
  package func omits(_ part: StateOmissions) -> Bool { omissions.contains(part) }

  /// Takes a number.
  @inlinable @inline(__always)
  package mutating func encode(_ number: UInt64) { fingerprint.combine(number) }

  /// Takes a number.
  @inlinable @inline(__always)
  package mutating func encode(_ number: Int) { fingerprint.combine(UInt64(bitPattern: Int64(number))) }

  /// Takes a term.
  @inlinable @inline(__always)
  package mutating func encode(_ term: Term) { fingerprint.combine(term.value) }

  /// Takes a node.
  @inlinable @inline(__always)
  package mutating func encode(_ node: NodeID) { fingerprint.combine(aliases?.alias(of: node) ?? node.value) }

  /// Takes a truth value.
  @inlinable @inline(__always)
  package mutating func encode(_ value: Bool) { fingerprint.combine(value ? 1 : 0) }

  /// Takes a case of an enumeration of numbers.
  @inlinable @inline(__always)
  package mutating func encode<Value: RawRepresentable<UInt8>>(_ value: Value) { fingerprint.combine(UInt64(value.rawValue)) }

  /// Takes bytes and their count.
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

  /// Takes a text, as UTF-8.
  package mutating func encode(_ text: String) { encode(Array(text.utf8)) }
}

extension StateEncoder {
  /// Takes the number of one of the node's lives.
  package mutating func encode(incarnation: UInt64) { encode(aliases?.alias(ofIncarnation: incarnation) ?? incarnation) }

  /// Takes states that stand in the order of nodes' names. Under aliases that order says nothing.
  package mutating func encode(byName states: [some StateEncodable]) {
    if aliases == nil { encode(states) } else { encode(unordered: states) }
  }

  /// Those of the items that are encoded, where each is what a leader or a candidate knows of one node.
  package func known<Item>(_ items: [Item], of node: (Item) -> NodeID) -> [Item] {
    guard let peer = aliases?.peer else { return items }
    return items.filter { node($0) == peer }
  }

  /// Takes a state.
  package mutating func encode(_ state: some StateEncodable) { state.encode(into: &self) }

  /// Takes a state, or that there is none.
  package mutating func encode<State: StateEncodable>(_ state: State?) {
    encode(state != nil)
    state?.encode(into: &self)
  }

  /// Takes states in their order, and their count.
  package mutating func encode<States: Collection>(_ states: States) where States.Element: StateEncodable {
    encode(states.count)
    for state in states { state.encode(into: &self) }
  }

  /// Takes states whose order does not matter, and their count.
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
