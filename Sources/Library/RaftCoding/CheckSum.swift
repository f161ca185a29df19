internal import CChecksum

/// The CRC-32C (Castagnoli) checksum.
package struct CheckSum {
  private static let tables: [UInt32] = {
    var tables = [UInt32](repeating: 0, count: 8 * 256)
    for byte in 0..<256 {
      var sum = UInt32(byte)
      for _ in 0..<8 { sum = sum & 1 == 1 ? sum >> 1 ^ 0x82f6_3b78 : sum >> 1 }
      tables[byte] = sum
    }
    for position in 256..<tables.count {
      let before = tables[position - 256]
      tables[position] = before >> 8 ^ tables[Int(before & 0xff)]
    }
    return tables
  }()

  /// Computes the checksum of `bytes`, optionally continuing an earlier one.
  ///
  /// - Parameter before: The checksum of the preceding bytes.
  package static func sum(of bytes: UnsafeRawBufferPointer, after before: UInt32 = 0) -> UInt32 {
    var register: UInt32 = ~before
    return fastraft_crc32c_update(&register, bytes.baseAddress, bytes.count) ? ~register : portableSum(of: bytes, after: before)
  }

  /// Computes the checksum with lookup tables, for processors without a CRC instruction.
  package static func portableSum(of bytes: UnsafeRawBufferPointer, after before: UInt32) -> UInt32 {
    tables.withUnsafeBufferPointer { tables in
      var sum = ~before
      var position = 0
      while position + 8 <= bytes.count {
        let word = UInt64(littleEndian: bytes.loadUnaligned(fromByteOffset: position, as: UInt64.self)) ^ UInt64(sum)
        sum = 0
        for place in 0..<8 { sum ^= tables[(7 - place) << 8 | Int(truncatingIfNeeded: word >> (8 * UInt64(place)) & 0xff)] }
        position += 8
      }
      while position < bytes.count {
        sum = sum >> 8 ^ tables[Int((sum ^ UInt32(bytes[position])) & 0xff)]
        position += 1
      }
      return ~sum
    }
  }
}
