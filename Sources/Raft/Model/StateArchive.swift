/// A bidirectional serializer that saves or restores a complete state.
///
/// Each type lists its fields once, in a function used for both reading and writing, so the two cannot diverge. Each `pass` method writes
/// its argument, or overwrites it when reading. A test mutates every stored field of a node and checks that it round-trips.
package protocol StateArchive {
  /// Whether the archive is restoring fields rather than saving them.
  var isReading: Bool { get }

  mutating func pass(_ number: inout UInt64)
  mutating func pass(_ bytes: inout [UInt8])
  mutating func pass(_ entry: inout Entry)
  mutating func pass(_ message: inout Message)
  mutating func pass(_ snapshot: inout Snapshot)
  /// Saves or restores an element count. A restored count is bounded by what the archive could contain.
  mutating func pass(count: inout Int)
  /// Marks the archived data as invalid.
  mutating func refuse(_ reason: String)
}

/// A type whose state can be saved to and restored from a `StateArchive`.
package protocol StateArchivable {
  /// Passes every field to the archive, in a fixed order.
  mutating func pass(through archive: inout some StateArchive)
}

extension StateArchive {
  package mutating func pass(_ number: inout Int) {
    var bits = UInt64(bitPattern: Int64(number))
    pass(&bits)
    if isReading { number = Int(truncatingIfNeeded: bits) }
  }

  /// Saves or restores a count, rejecting negative and excessively large values.
  package mutating func pass(natural number: inout Int) {
    pass(&number)
    if number < 0 || number > tickCountMax {
      refuse("invalid count \(number)")
      number = 0
    }
  }

  /// Saves or restores a counter such as an index, rejecting values below `lowest` or too close to overflow.
  package mutating func pass(counter: inout UInt64, from lowest: UInt64 = 0) {
    pass(&counter)
    if isReading && !(lowest..<numberMax).contains(counter) {
      refuse("counter \(counter) is out of range")
      counter = lowest
    }
  }

  package mutating func pass(_ number: inout UInt32) {
    var wide = UInt64(number)
    pass(&wide)
    if isReading { number = UInt32(truncatingIfNeeded: wide) }
  }

  package mutating func pass(_ value: inout Bool) {
    var number: UInt64 = value ? 1 : 0
    pass(&number)
    if isReading { value = number != 0 }
  }

  package mutating func pass(_ term: inout Term) { pass(counter: &term.value) }

  package mutating func pass(_ node: inout NodeID) { pass(&node.value) }

  package mutating func pass(_ node: inout NodeID?) {
    var kept = node ?? noNode
    pass(&kept)
    if isReading { node = kept.ifAny }
  }

  package mutating func pass<Value: RawRepresentable<UInt8>>(_ value: inout Value) {
    var number = UInt64(value.rawValue)
    pass(&number)
    guard isReading else { return }
    if let known = UInt8(exactly: number).flatMap(Value.init) { value = known } else { refuse("invalid \(Value.self) \(number)") }
  }

  package mutating func pass(_ text: inout String) {
    var bytes = Array(text.utf8)
    pass(&bytes)
    if isReading { text = String(decoding: bytes, as: UTF8.self) }
  }
}

extension StateArchive {
  package mutating func pass(_ state: inout some StateArchivable) { state.pass(through: &self) }

  package mutating func pass<Value>(
    _ value: inout Value?, blank: @autoclosure () -> Value, _ body: (inout Self, inout Value) -> Void
  ) {
    var isThere = value != nil
    pass(&isThere)
    if !isThere {
      value = nil
      return
    }
    var present = value ?? blank()
    body(&self, &present)
    if isReading { value = present }
  }

  package mutating func pass<Value>(_ values: inout [Value], blank: @autoclosure () -> Value, _ body: (inout Self, inout Value) -> Void) {
    var count = values.count
    pass(count: &count)
    if isReading { values = [] }
    for position in 0..<count {
      var value = isReading ? blank() : values[position]
      body(&self, &value)
      if isReading { values.append(value) }
    }
  }

  package mutating func pass<State: StateArchivable>(_ states: inout [State], blank: @autoclosure () -> State) {
    pass(&states, blank: blank()) { archive, state in state.pass(through: &archive) }
  }

  package mutating func pass(_ numbers: inout [UInt64]) {
    pass(&numbers, blank: 0) { archive, number in archive.pass(&number) }
  }

  package mutating func pass(_ nodes: inout [NodeID]) {
    pass(&nodes, blank: noNode) { archive, node in archive.pass(&node) }
  }

  package mutating func pass(_ entries: inout [Entry]) {
    pass(&entries, blank: Entry()) { archive, entry in archive.pass(&entry) }
  }

  package mutating func pass(_ messages: inout [Message]) {
    pass(&messages, blank: Message(kind: .hup)) { archive, message in archive.pass(&message) }
  }
}
