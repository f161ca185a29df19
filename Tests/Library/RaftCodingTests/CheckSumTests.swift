import RaftCoding
import Testing

@Suite struct CheckSumTests {
  /// 0xE3069283 is the standard CRC-32C check value for "123456789".
  @Test func matchesTheCheckValue() {
    let digits = Array("123456789".utf8)
    #expect(digits.withUnsafeBytes { CheckSum.sum(of: $0) } == 0xe306_9283)
  }

  @Test func hardwareAgreesWithTablesAtEveryAlignment() {
    let bytes = (0..<100).map { UInt8($0 * 89 % 251) }
    for start in 0..<9 {
      for end in start..<bytes.count {
        bytes[start..<end].withUnsafeBytes { #expect(CheckSum.sum(of: $0, after: 77) == CheckSum.portableSum(of: $0, after: 77)) }
      }
    }
  }

  @Test func continuesAnEarlierChecksum() {
    let bytes = (0..<100).map { UInt8($0 * 7 % 251) }
    let whole = bytes.withUnsafeBytes { CheckSum.sum(of: $0) }
    for cut in [0, 1, 8, 50, 100] {
      let first = bytes[..<cut].withUnsafeBytes { CheckSum.sum(of: $0) }
      #expect(bytes[cut...].withUnsafeBytes { CheckSum.sum(of: $0, after: first) } == whole)
    }
  }
}
