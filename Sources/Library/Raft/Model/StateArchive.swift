/// A bidirectional serializer that saves or restores a complete state.
///
/// Each type lists its fields once, in a function used for both reading and writing, so the two cannot diverge. Each `serialize` method
/// writes its argument, or overwrites it when reading. A test mutates every stored field of a node and checks that it round-trips.
package protocol StateArchive {
  /// Whether the archive is restoring fields rather than saving them.
  var isReading: Bool { get }

  mutating func serialize(_ number: inout UInt64)
  mutating func serialize(_ bytes: inout [UInt8])
  mutating func serialize(_ entry: inout Entry)
  mutating func serialize(_ message: inout Message)
  mutating func serialize(_ snapshot: inout Snapshot)
  /// Saves or restores an element count. A restored count never exceeds the number of elements that could fit in the archive.
  mutating func serialize(count: inout Int)
  /// Marks the archived data as invalid.
  mutating func refuse(_ reason: String)
}

/// A type whose state can be saved to and restored from a `StateArchive`.
package protocol StateArchivable {
  /// Saves or restores every field, in a fixed order.
  mutating func serialize(with archive: inout some StateArchive)
}

extension StateArchive {
  package mutating func serialize(_ number: inout Int) {
    var bits = UInt64(bitPattern: Int64(number))
    serialize(&bits)
    if isReading { number = Int(truncatingIfNeeded: bits) }
  }

  /// Saves or restores a count, rejecting negative and excessively large values.
  package mutating func serialize(natural number: inout Int) {
    serialize(&number)
    if number < 0 || number > tickCountMax {
      refuse("invalid count \(number)")
      number = 0
    }
  }

  /// Saves or restores a counter such as an index, rejecting values below `lowest` or too close to overflow.
  package mutating func serialize(counter: inout UInt64, from lowest: UInt64 = 0) {
    serialize(&counter)
    if isReading && !(lowest..<numberMax).contains(counter) {
      refuse("counter \(counter) is out of range")
      counter = lowest
    }
  }

  package mutating func serialize(_ number: inout UInt32) {
    var wide = UInt64(number)
    serialize(&wide)
    if isReading { number = UInt32(truncatingIfNeeded: wide) }
  }

  package mutating func serialize(_ value: inout Bool) {
    var number: UInt64 = value ? 1 : 0
    serialize(&number)
    if isReading { value = number != 0 }
  }

  package mutating func serialize(_ term: inout Term) { serialize(counter: &term.value) }

  package mutating func serialize(_ node: inout NodeID) { serialize(&node.value) }

  package mutating func serialize(_ node: inout NodeID?) {
    var kept = node ?? noNode
    serialize(&kept)
    if isReading { node = kept.ifAny }
  }

  package mutating func serialize<Value: RawRepresentable<UInt8>>(_ value: inout Value) {
    var number = UInt64(value.rawValue)
    serialize(&number)
    guard isReading else { return }
    if let known = UInt8(exactly: number).flatMap(Value.init) { value = known } else { refuse("invalid enumeration value \(number)") }
  }

  package mutating func serialize(_ text: inout String) {
    var bytes = Array(text.utf8)
    serialize(&bytes)
    if isReading { text = String(decoding: bytes, as: UTF8.self) }
  }
}

extension StateArchive {
  package mutating func serialize(_ state: inout some StateArchivable) { state.serialize(with: &self) }

  package mutating func serialize<Value>(
    _ value: inout Value?, blank: @autoclosure () -> Value, _ body: (inout Self, inout Value) -> Void
  ) {
    var isThere = value != nil
    serialize(&isThere)
    if !isThere {
      value = nil
      return
    }
    var present = value ?? blank()
    body(&self, &present)
    if isReading { value = present }
  }

  package mutating func serialize<Value>(
    _ values: inout [Value], blank: @autoclosure () -> Value, _ body: (inout Self, inout Value) -> Void
  ) {
    var count = values.count
    serialize(count: &count)
    if isReading { values = [] }
    for position in 0..<count {
      var value = isReading ? blank() : values[position]
      body(&self, &value)
      if isReading { values.append(value) }
    }
  }

  package mutating func serialize<State: StateArchivable>(_ states: inout [State], blank: @autoclosure () -> State) {
    serialize(&states, blank: blank()) { archive, state in state.serialize(with: &archive) }
  }

  package mutating func serialize(_ numbers: inout [UInt64]) {
    serialize(&numbers, blank: 0) { archive, number in archive.serialize(&number) }
  }

  package mutating func serialize(_ nodes: inout [NodeID]) {
    serialize(&nodes, blank: noNode) { archive, node in archive.serialize(&node) }
  }

  package mutating func serialize(_ entries: inout [Entry]) {
    serialize(&entries, blank: Entry()) { archive, entry in archive.serialize(&entry) }
  }

  package mutating func serialize(_ messages: inout [Message]) {
    serialize(&messages, blank: Message(kind: .hup)) { archive, message in archive.serialize(&message) }
  }
}
