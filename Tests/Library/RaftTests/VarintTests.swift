import Raft
import Testing

@Suite("Varints") struct VarintTests {
  private func read(_ bytes: [UInt8]) throws -> UInt64 {
    var position = 0
    let number = try Varint.read(from: bytes + [1], at: &position, end: bytes.count)
    #expect(position == bytes.count)
    return number
  }

  @Test("Numbers of up to 64 bits are read, and longer or truncated ones are rejected") func limits() throws {
    let nine = [UInt8](repeating: 0xff, count: 9)
    #expect(try [read([0]), read([0xac, 0x02]), read(nine + [1])] == [0, 300, .max])
    #expect(throws: Varint.Failure.overflow) { try read(nine + [2]) }
    #expect(throws: Varint.Failure.truncated) { try read([0x80]) }
    #expect(throws: Varint.Failure.truncated) { try read([]) }
  }
}
