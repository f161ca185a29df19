/// Keeps a whole state, or gives one back.
///
/// A type hands its fields over in one function, which serves both ways: so what is kept and what is given back cannot differ. A test changes each
/// stored field of a node and asks whether it comes back.
package protocol StateArchive {
  /// Whether fields are given back, instead of kept.
  var isReading: Bool { get }

  /// Keeps a number, or gives it back.
  mutating func pass(_ number: inout UInt64)
  /// Keeps bytes, or gives them back.
  mutating func pass(_ bytes: inout [UInt8])
  /// Keeps an entry, or gives it back.
  mutating func pass(_ entry: inout Entry)
  /// Keeps a message, or gives it back.
  mutating func pass(_ message: inout Message)
  /// Keeps a snapshot, or gives it back.
  mutating func pass(_ snapshot: inout Snapshot)
  /// Keeps how many elements follow, or gives it back: never more than there can be.
  mutating func pass(count: inout Int)
  /// Notes that what was kept is no state.
  mutating func refuse(_ reason: String)
}

/// Something whose state can be kept and given back.
package protocol StateArchivable {
  /// Hands over every field, in a fixed order.
  mutating func pass(through archive: inout some StateArchive)
}

extension StateArchive {
  /// Keeps a number, or gives it back.
  package mutating func pass(_ number: inout Int) {
    var bits = UInt64(bitPattern: Int64(number))
    pass(&bits)
    if isReading { number = Int(truncatingIfNeeded: bits) }
  }

  /// Keeps a count that cannot be negative, or gives it back.
  package mutating func pass(natural number: inout Int) {
    pass(&number)
    if number < 0 || number > tickCountMax {
      refuse("\(number) is no count")
      number = 0
    }
  }

  /// Keeps a number that goes up by and by, such as an index, or gives it back: never one that has no room to go on.
  package mutating func pass(counter: inout UInt64, from lowest: UInt64 = 0) {
    pass(&counter)
    if isReading && !(lowest..<numberMax).contains(counter) {
      refuse("nobody has counted to \(counter)")
      counter = lowest
    }
  }

  /// Keeps a number, or gives it back.
  package mutating func pass(_ number: inout UInt32) {
    var wide = UInt64(number)
    pass(&wide)
    if isReading { number = UInt32(truncatingIfNeeded: wide) }
  }

  /// Keeps a truth value, or gives it back.
  package mutating func pass(_ value: inout Bool) {
    var number: UInt64 = value ? 1 : 0
    pass(&number)
    if isReading { value = number != 0 }
  }

  /// Keeps a term, or gives it back.
  package mutating func pass(_ term: inout Term) { pass(counter: &term.value) }

  /// Keeps a node, or gives it back.
  package mutating func pass(_ node: inout NodeID) { pass(&node.value) }

  /// Keeps a node, or that there is none, or gives it back.
  package mutating func pass(_ node: inout NodeID?) {
    var kept = node ?? noNode
    pass(&kept)
    if isReading { node = kept.ifAny }
  }

  /// Keeps a case of an enumeration of numbers, or gives it back.
  package mutating func pass<Value: RawRepresentable<UInt8>>(_ value: inout Value) {
    var number = UInt64(value.rawValue)
    pass(&number)
    guard isReading else { return }
    if let known = UInt8(exactly: number).flatMap(Value.init) { value = known } else { refuse("\(number) is no \(Value.self)") }
  }

  /// Keeps a text, or gives it back.
  package mutating func pass(_ text: inout String) {
    var bytes = Array(text.utf8)
    pass(&bytes)
    if isReading { text = String(decoding: bytes, as: UTF8.self) }
  }
}

extension StateArchive {
  /// Keeps a state, or gives it back.
  package mutating func pass(_ state: inout some StateArchivable) { state.pass(through: &self) }

  /// Keeps a value, or that there is none, or gives it back.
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

  /// Keeps values in their order, or gives them back.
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

  /// Keeps states in their order, or gives them back.
  package mutating func pass<State: StateArchivable>(_ states: inout [State], blank: @autoclosure () -> State) {
    pass(&states, blank: blank()) { archive, state in state.pass(through: &archive) }
  }

  /// Keeps numbers in their order, or gives them back.
  package mutating func pass(_ numbers: inout [UInt64]) {
    pass(&numbers, blank: 0) { archive, number in archive.pass(&number) }
  }

  /// Keeps nodes in their order, or gives them back.
  package mutating func pass(_ nodes: inout [NodeID]) {
    pass(&nodes, blank: noNode) { archive, node in archive.pass(&node) }
  }

  /// Keeps entries in their order, or gives them back.
  package mutating func pass(_ entries: inout [Entry]) {
    pass(&entries, blank: Entry()) { archive, entry in archive.pass(&entry) }
  }

  /// Keeps messages in their order, or gives them back.
  package mutating func pass(_ messages: inout [Message]) {
    pass(&messages, blank: Message(kind: .hup)) { archive, message in archive.pass(&message) }
  }
}
