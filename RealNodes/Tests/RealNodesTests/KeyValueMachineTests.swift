import Foundation
import RaftServer
import Testing

@testable import fastraft_node

@Suite("The key-value state machine") struct KeyValueMachineTests {
  /// Awkward string fragments: delimiters, combining Unicode characters and characters that JSON escapes.
  private static let pieces = [
    "=", "-", "%", "%(", ")", ";", "{", "\"", "\\", "/", "?", "\n", "\r", "\0", "\u{1F}", "a", "e", "K", "\u{E9}", "\u{212A}", "\u{301}",
    "\u{338}", "\u{600}", "\u{E33}", "\u{200D}", "\u{1F3FD}", "\u{FEFF}", "\u{FFFF}",
  ]

  private func text(_ random: inout SeededNumbers) -> [UInt8] {
    (0..<Int.random(in: 0...3, using: &random)).flatMap { _ in Self.pieces[Int.random(in: Self.pieces.indices, using: &random)].utf8 }
  }

  private func put(_ key: String, _ value: String) -> KeyValueCommand {
    KeyValueCommand(key: Array(key.utf8), value: ArraySlice(value.utf8))
  }

  private func object(_ pairs: [(key: [UInt8], value: ArraySlice<UInt8>)]) throws -> [UInt8] {
    try ByteSource { try JSON.writeObject(pairs, to: $0) }.collect()
  }

  private var upgraded: KeyValueMachine {
    var machine = KeyValueMachine()
    machine.upgrade(to: 1)
    return machine
  }

  @Test("stores exactly the bytes of every write that it accepts, before and after the upgrade") func bytes() throws {
    var (random, machine, model) = (SeededNumbers(state: 1), KeyValueMachine(), [[UInt8]: ArraySlice<UInt8>]())
    var refusedCount = 0
    for step in 1...4000 {
      let command = KeyValueCommand(key: text(&random), value: step % 4 == 0 ? nil : text(&random)[...])
      try #require(KeyValueCommand(decoding: command.bytes[...]) == command)
      if machine.supports(command) {
        try #require(machine.apply(command.bytes) != .undecodable)
        model[command.key] = command.value
      } else {
        try #require(step <= 2000)
        refusedCount += 1
      }
      if step == 2000 { machine.upgrade(to: 1) }
      guard step % 500 == 0 else { continue }
      machine = try KeyValueMachine(restoring: machine.snapshot)
      for (key, value) in model { try #require(machine.lookUp(key)?.value == value, "\(key)") }
    }
    #expect((100..<1500).contains(refusedCount))
    #expect(try machine.json.collect() == object(model.sorted { $0.key.lexicographicallyPrecedes($1.key) }.map { ($0.key, $0.value) }))
  }

  @Test("writes JSON as Foundation does") func json() throws {
    for piece in Self.pieces + ["\u{8}", "\t", "\u{C}"] {
      #expect(try object([(Array("k\(piece)".utf8), ArraySlice("v\(piece)".utf8))]) == JSON.encode(["k\(piece)": "v\(piece)"]))
    }
  }

  @Test("keeps the old meaning of commands before the upgrade") func legacy() throws {
    var machine = KeyValueMachine()
    #expect(machine.apply(Array("a=\u{301}".utf8)) == .undecodable)
    for command in ["g=\u{301}x=y", "caf\u{E9}=1", "cafe\u{301}=2", #"{"put":{"key":"j","value":"b"}}"#, "d=1", #"{"delete":{"key":"d"}}"#]
    {
      #expect(machine.apply(Array(command.utf8)) == .applied(revision: nil))
    }
    machine.upgrade(to: 1)
    #expect(try machine.json.collect() == Array("{\"caf\u{E9}\":\"2\",\"g=\u{301}x\":\"y\",\"j\":\"b\"}".utf8))
  }

  @Test("decodes and normalizes old keys as Foundation did") func withoutFoundation() {
    let pieces =
      Self.pieces + ["%25", "%3D", "%3d", "%7B", "%C3%A9", "%4", "%00", "%EF%BB%BF", "\u{1100}", "\u{1161}", "\u{958}", "\u{323}"]
    var random = SeededNumbers(state: 2)
    for _ in 1...5000 {
      let key = (0..<Int.random(in: 0...4, using: &random)).map { _ in pieces[Int.random(in: pieces.indices, using: &random)] }.joined()
      #expect(
        LegacyStore.decodeKey(key[...]).map { Array($0.utf8) } == key[...].removingPercentEncoding.map { Array($0.utf8) },
        "\(Array(key.utf8))")
      if key.unicodeScalars.first == "\u{FEFF}" { continue }
      #expect(LegacyStore.isComposed(key) == key.precomposedStringWithCanonicalMapping.utf8.elementsEqual(key.utf8), "\(Array(key.utf8))")
    }
  }

  @Test("issues new revisions in each generation, also if the backup had none", arguments: [false, true]) func generations(isOld: Bool) {
    let revisions = [1, 2 << 20].map { (generation: UInt64) in
      var machine = isOld ? KeyValueMachine() : upgraded
      _ = machine.apply(put("old", "v").bytes)
      machine.beginGeneration(generation)
      machine.upgrade(to: 1)
      _ = machine.apply(put("new", "v").bytes)
      return ["old", "new"].map { machine.lookUp(Array($0.utf8))?.revision }
    }
    #expect(revisions == [1 << 40 + 1, 1 << 40 + 2 << 20].map { (start: UInt64) in isOld ? [start, start + 1] : [2, start + 3] })
  }

  @Test("encodes commands as readable text") func encoding() {
    #expect(put("greeting", "hello").bytes == Array("greeting=hello".utf8))
    let command = KeyValueCommand(key: Array("a=b".utf8), ifMatch: .oneOf([7, 8]), ifNoneMatch: .any, idempotencyKey: Array("x;)".utf8))
    #expect(command.bytes == Array("%(match=7,8;unless=*;id=x%3B%29)-a%3Db".utf8))
    #expect(KeyValueCommand(decoding: command.bytes[...]) == command)
    for text in ["", "x", "%(", "%(later=1)a=b", "%zz=1"] { #expect(KeyValueCommand(decoding: ArraySlice(text.utf8)) == nil) }
  }

  @Test("remembers idempotency keys across a snapshot, and forgets the oldest") func deduplication() throws {
    var (machine, first) = (upgraded, put("k", "first"))
    first.idempotencyKey = [0]
    let result = machine.apply(first.bytes)
    _ = machine.apply(put("k", "second").bytes)
    machine = try KeyValueMachine(restoring: machine.snapshot)
    #expect(machine.apply(first.bytes) == result && machine.lookUp(first.key)?.value == ArraySlice("second".utf8))
    for number in 1...ByteStore.receiptCountMax { _ = machine.apply(Array("%(id=\(number))-x".utf8)) }
    #expect(machine.apply(first.bytes) != result)
  }

  @Test("refuses a truncated snapshot") func truncatedSnapshot() {
    var machine = upgraded
    _ = machine.apply(Array("%(id=1)k=v".utf8))
    for count in machine.snapshot.indices {
      #expect(throws: (any Error).self) { try KeyValueMachine(restoring: Array(machine.snapshot[..<count])) }
    }
  }
}
