import Raft

/// A file of a sharded search: a sequence of varints followed by a checksum.
struct ShardFile: Sendable {
  let name: String
  private var bytes: [UInt8] = []
  private var position = 0

  /// Creates an empty file for writing.
  init(_ name: String) { self.name = name }

  /// Reads a file, or returns nil if it does not exist.
  init?(_ name: String, ifIn files: any SearchFiles, title: String) throws {
    guard let whole = try files.read(name) else { return nil }
    self.name = name
    bytes = Array(whole[..<max(whole.count - 8, 0)])
    guard whole.suffix(8).elementsEqual(checkSum(title)) else { throw damaged }
  }

  /// Reads a file that must exist.
  init(_ name: String, at place: ShardContext) throws {
    guard let file = try ShardFile(name, ifIn: place.files, title: place.title) else { throw ShardError(name, "is missing") }
    self = file
  }

  func write(to files: any SearchFiles, title: String) throws { try files.write(name, bytes + checkSum(title)) }
  func write(at place: ShardContext) throws { try write(to: place.files, title: place.title) }

  var isAtEnd: Bool { position == bytes.count }
  var damaged: ShardError { ShardError(name, "is damaged") }

  /// Returns a checksum that covers the file's contents, its name and the search's title, so that a renamed or unrelated file is rejected.
  private func checkSum(_ title: String) -> [UInt8] {
    var encoder = StateEncoder()
    encoder.encode(title + name)
    encoder.encode(bytes)
    return withUnsafeBytes(of: encoder.fingerprint.high.littleEndian, Array.init)
  }
}

extension ShardFile {
  mutating func add(_ number: some BinaryInteger) {
    var rest = UInt64(number)
    while rest > 0x7F {
      bytes.append(UInt8(rest & 0x7F) | 0x80)
      rest >>= 7
    }
    bytes.append(UInt8(rest))
  }

  mutating func add(all numbers: some Collection<some BinaryInteger>) {
    add(numbers.count)
    for number in numbers { add(number) }
  }

  mutating func next<Number: BinaryInteger>(_ type: Number.Type = Number.self) throws -> Number {
    guard let value: UInt64 = try? Varint.read(from: bytes, at: &position, end: bytes.count), let number = Number(exactly: value)
    else { throw damaged }
    return number
  }

  /// Reads a list written by ``add(all:)`` and appends it to `numbers`.
  mutating func next(into numbers: inout [some BinaryInteger]) throws {
    for _ in 0..<(try next(Int.self)) { numbers.append(try next()) }
  }
}
