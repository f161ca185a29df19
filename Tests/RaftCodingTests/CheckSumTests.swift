import RaftCoding
import Testing

@Suite struct CheckSumTests {
  /// 0xE3069283 is the standard CRC-32C check value for "123456789".
  @Test func matchesTheStandardCheckValue() {
    let digits = Array("123456789".utf8)
    #expect(digits.withUnsafeBytes { CheckSum.sum(of: $0) } == 0xe306_9283)
  }

  @Test func canBeComputedIncrementally() {
    let bytes = (0..<100).map { UInt8($0 * 7 % 251) }
    let whole = bytes.withUnsafeBytes { CheckSum.sum(of: $0) }
    for cut in [0, 1, 8, 50, 100] {
      let first = bytes[..<cut].withUnsafeBytes { CheckSum.sum(of: $0) }
      #expect(bytes[cut...].withUnsafeBytes { CheckSum.sum(of: $0, after: first) } == whole)
    }
  }
}
