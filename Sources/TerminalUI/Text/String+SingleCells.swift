extension Unicode.Scalar {
  /// Whether this scalar always occupies one column and never combines with others like it. True for printable ASCII, subscript digits, and
  /// box-drawing, block and braille characters, which make up almost all of the UI.
  var isSingleCell: Bool {
    switch value {
    case 0x20..<0x7F, 0x2080...0x2089, 0x2500...0x25FC, 0x2800...0x28FF: true
    default: false
    }
  }
}

extension StringProtocol {
  /// The display width if every scalar is `isSingleCell`. Otherwise nil, and the text must be measured character by character.
  var singleCellCount: Int? {
    var count = 0
    for scalar in unicodeScalars {
      guard scalar.isSingleCell else { return nil }
      count += 1
    }
    return count
  }
}
