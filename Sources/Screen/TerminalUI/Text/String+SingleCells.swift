extension Unicode.Scalar {
  /// Whether this scalar is known to occupy one column and not to combine with its neighbours. True for printable ASCII, subscript digits,
  /// box-drawing characters, arrows and punctuation, which make up almost all of the UI.
  var isSingleCell: Bool {
    switch value {
    case 0x20..<0x7F, 0x2080...0x2089, 0x2500...0x25FC, 0xAB, 0xB7, 0xBB, 0xD7, 0xF8, 0x2018, 0x2019, 0x2022, 0x2026, 0x2190...0x2193,
      0xA7, 0x201C, 0x201D, 0x2260, 0x2713:
      true
    default: false
    }
  }
}

extension String {
  /// The display width if every scalar is `isSingleCell`. Otherwise nil, and the text must be measured character by character.
  var singleCellCount: Int? {
    var text: String = self
    // Decoding by hand is several times faster than the scalar view. No single-cell scalar has more than three bytes.
    return text.withUTF8 { bytes in
      var count = 0
      var position = 0
      while position < bytes.count {
        var value = UInt32(bytes[position])
        position += 1
        count += 1
        if value >= 0x20 && value < 0x7F { continue }
        guard value >= 0xC0 && value < 0xF0 else { return nil }
        let end = position + (value < 0xE0 ? 1 : 2)
        value &= 0x1F
        while position < end {
          value = value << 6 | UInt32(bytes[position] & 0x3F)
          position += 1
        }
        guard Unicode.Scalar(value)?.isSingleCell == true else { return nil }
      }
      return count
    }
  }
}
