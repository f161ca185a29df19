/// An interned piece of text from a trace. Two symbols are equal if their bytes are.
struct Symbol: Hashable, Sendable {
  let number: Int32
}

/// Interns node names, message IDs and values. All text shares one buffer, because a trace has an ID for every message.
struct SymbolTable: Sendable {
  private var bytes: [UInt8] = []
  private var ends: [Int32] = [0]
  /// An open-addressed hash table of symbol numbers, with -1 for a free slot.
  private var slots: [Int32] = Array(repeating: -1, count: 64)

  mutating func intern(_ text: UnsafeRawBufferPointer) -> Symbol {
    let slot: Int = slot(for: text)
    if slots[slot] >= 0 { return Symbol(number: slots[slot]) }
    let symbol = Symbol(number: Int32(ends.count - 1))
    bytes.append(contentsOf: text)
    ends.append(Int32(bytes.count))
    slots[slot] = symbol.number
    if ends.count * 2 > slots.count { grow() }
    return symbol
  }

  mutating func intern(_ text: [UInt8]) -> Symbol { text.withUnsafeBytes { intern($0) } }

  func bytes(of symbol: Symbol) -> ArraySlice<UInt8> { bytes[range(of: Int(symbol.number))] }

  subscript(symbol: Symbol) -> String { String(decoding: bytes(of: symbol), as: UTF8.self) }

  private func range(of number: Int) -> Range<Int> { Int(ends[number])..<Int(ends[number + 1]) }

  /// The slot that holds the text, or the free slot where it belongs.
  private func slot(for text: UnsafeRawBufferPointer) -> Int {
    // FNV-1a is several times faster than `Hasher` on texts this short. Its low bits are weak, so the high ones are folded in.
    var hash: UInt64 = 0xCBF2_9CE4_8422_2325
    for offset in 0..<text.count { hash = (hash ^ UInt64(text[offset])) &* 0x100_0000_01B3 }
    var slot: Int = Int(truncatingIfNeeded: ((hash ^ hash >> 29) &* 0x9E37_79B9_7F4A_7C15) >> 32) & (slots.count - 1)
    while slots[slot] >= 0 && !matches(Int(slots[slot]), text) { slot = (slot + 1) & (slots.count - 1) }
    return slot
  }

  private func matches(_ number: Int, _ text: UnsafeRawBufferPointer) -> Bool {
    let range: Range<Int> = range(of: number)
    guard range.count == text.count else { return false }
    var offset: Int = 0
    while offset < text.count && bytes[range.lowerBound + offset] == text[offset] { offset += 1 }
    return offset == text.count
  }

  private mutating func grow() {
    slots = Array(repeating: -1, count: slots.count * 4)
    for number in 0..<ends.count - 1 {
      let slot: Int = bytes[range(of: number)].withUnsafeBytes { self.slot(for: $0) }
      slots[slot] = Int32(number)
    }
  }
}
