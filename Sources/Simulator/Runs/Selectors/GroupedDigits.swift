extension FixedWidthInteger {
  /// Reads a number as every command does. Its thousands may be grouped, as in `1,000` or `1_000`.
  package static func parse(grouped text: String) -> Self? {
    let groups = text.utf8.split(omittingEmptySubsequences: false) { $0 == UInt8(ascii: ",") || $0 == UInt8(ascii: "_") }
    guard let firstDigit = groups[0].first, groups.dropFirst().allSatisfy({ $0.count == 3 }) else { return nil }
    // The comma of 0,500 is a decimal one.
    if groups.count > 1 && firstDigit == UInt8(ascii: "0") { return nil }
    return Self(String(decoding: Array(groups.joined()), as: UTF8.self))
  }
}

extension Token {
  /// Writes `1,000ms` as `1_000ms`, also after an `=`, so that splitting a list at its commas leaves the number whole.
  var joiningThousands: Token {
    guard !isQuoted, let value = text.utf8.split(separator: UInt8(ascii: "=")).last else { return self }
    let digits = value.prefix { "0123456789,".utf8.contains($0) }
    guard UInt64.parse(grouped: String(decoding: digits, as: UTF8.self)) != nil else { return self }
    var bytes = Array(text.utf8[..<digits.startIndex])
    bytes += digits.map { $0 == UInt8(ascii: ",") ? UInt8(ascii: "_") : $0 }
    bytes += text.utf8[digits.endIndex...]
    return Token(String(decoding: bytes, as: UTF8.self))
  }
}
