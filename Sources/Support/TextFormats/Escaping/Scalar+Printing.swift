extension Unicode.Scalar {
  /// Whether this is a control character, a line separator, a bidirectional override, or one of the two noncharacters that XML forbids.
  var isUnsafeToPrint: Bool {
    switch value {
    case 0..<0x20, 0x7F..<0xA0, 0x200E, 0x200F, 0x2028...0x202E, 0x2066...0x2069, 0xFFFE, 0xFFFF: true
    default: false
    }
  }
}
