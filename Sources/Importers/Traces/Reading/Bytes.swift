extension UnsafeRawBufferPointer {
  /// The position of the first `{"`. This runs on every line, so it avoids the generic search.
  func firstObject(before end: Int) -> Int? {
    var position: Int = 0
    while position + 1 < end {
      if self[position] == UInt8(ascii: "{") && self[position + 1] == UInt8(ascii: "\"") { return position }
      position += 1
    }
    return nil
  }
}

extension RandomAccessCollection where Element == UInt8, Index == Int {
  func firstPosition(of text: [UInt8]) -> Int? {
    var position: Int = startIndex
    while position + text.count <= endIndex {
      if self[position] == text[0] && self[position...].starts(with: text) { return position }
      position += 1
    }
    return nil
  }

  /// The ASCII letters, in lower case.
  var letters: [UInt8] { prefix(200).map { $0 | 0x20 }.filter { $0 &- 0x61 < 26 } }

  func includes(_ text: String) -> Bool { firstPosition(of: Array(text.utf8)) != nil }
}
