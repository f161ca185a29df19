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
    if text.withUTF8({ $0.allSatisfy { $0 >= 0x20 && $0 < 0x7F } }) { return utf8.count }
    var count: Int = 0
    for scalar in unicodeScalars {
      guard scalar.isSingleCell else { return nil }
      count += 1
    }
    return count
  }
}
