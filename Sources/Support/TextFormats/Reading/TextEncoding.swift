/// The encoding of a file. It is UTF-8 unless the file starts with the byte order mark of UTF-16, as PowerShell and Excel write it.
///
/// `String(contentsOfFile:usedEncoding:)` would not do: the web page lacks it, and it reads neither pipes nor a growing file.
package enum TextEncoding: Sendable {
  case utf8, utf16LittleEndian, utf16BigEndian

  package init(ofFileStartingWith bytes: [UInt8]) {
    self = [.utf16LittleEndian, .utf16BigEndian].first { (encoding: TextEncoding) in bytes.starts(with: encoding.byteOrderMark) } ?? .utf8
  }

  package var byteOrderMark: [UInt8] {
    switch self {
    case .utf8: [0xEF, 0xBB, 0xBF]
    case .utf16LittleEndian: [0xFF, 0xFE]
    case .utf16BigEndian: [0xFE, 0xFF]
    }
  }

  /// Joins each pair of bytes to a code unit of UTF-16.
  package func codeUnits(of bytes: [UInt8]) -> [UInt16] {
    (0..<bytes.count / 2).map { (position: Int) -> UInt16 in
      let unit: UInt16 = UInt16(bytes[2 * position]) | UInt16(bytes[2 * position + 1]) << 8
      return self == .utf16BigEndian ? unit.byteSwapped : unit
    }
  }
}
