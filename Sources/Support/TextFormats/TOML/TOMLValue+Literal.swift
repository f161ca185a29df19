extension TOMLValue.Content {
  /// Reads a boolean, a number, a date or a time, in any letter case.
  init?(literal: String) {
    guard literal.utf8.allSatisfy({ $0 < 0x80 }) else { return nil }
    let word: String = literal.lowercased()
    if let flag = Bool(word) {
      self = .boolean(flag)
    } else if Self.isDateOrTime(word) {
      self = .date(literal)
    } else if let number: Int64 = Self.integer(word) {
      self = .integer(number)
    } else if Self.isFloat(word), let number = Double(word.filter { $0 != "_" }) {
      self = .float(number)
    } else {
      return nil
    }
  }

  private static func integer(_ word: String) -> Int64? {
    guard let radix: Int = ["0x": 16, "0o": 8, "0b": 2][String(word.prefix(2))] else {
      return isDecimal(word[...]) ? Int64(word.filter { $0 != "_" }) : nil
    }
    return isDigits(word.dropFirst(2), { $0.isHexDigit }) ? Int64(word.dropFirst(2).filter { $0 != "_" }, radix: radix) : nil
  }

  private static func isFloat(_ word: String) -> Bool {
    if ["inf", "nan"].contains(unsigned(word[...])) { return true }
    let parts: [Substring] = word.split(separator: "e", maxSplits: 1, omittingEmptySubsequences: false)
    let mantissa: [Substring] = parts[0].split(separator: ".", maxSplits: 1, omittingEmptySubsequences: false)
    return parts.count + mantissa.count > 2 && isDecimal(mantissa[0]) && mantissa.dropFirst().allSatisfy { isDigits($0) }
      && parts.dropFirst().allSatisfy { isDigits(unsigned($0)) }
  }

  /// Returns whether the text is a decimal integer. Leading zeros are rejected, because they could be meant as octal.
  private static func isDecimal(_ text: Substring) -> Bool {
    let digits: Substring = unsigned(text)
    return isDigits(digits) && (digits == "0" || digits.first != "0")
  }

  /// Returns whether the text consists of digits and underscores, with a digit on each side of every underscore.
  private static func isDigits(_ text: Substring, _ isDigit: (Character) -> Bool = { $0.isNumber }) -> Bool {
    text.split(separator: "_", omittingEmptySubsequences: false).allSatisfy { !$0.isEmpty && $0.allSatisfy(isDigit) }
  }

  private static func unsigned(_ text: Substring) -> Substring { text.first == "+" || text.first == "-" ? text.dropFirst() : text }

  private static func isDateOrTime(_ word: String) -> Bool {
    if isTime(word[...], allowsOffset: false) { return true }
    guard let date: [Int] = fields(of: word.prefix(10), shapedLike: "0000-00-00"), (1...12).contains(date[1]) else { return false }
    let isLeapYear: Bool = date[0] % 4 == 0 && (date[0] % 100 != 0 || date[0] % 400 == 0)
    let dayCount: Int = date[1] == 2 ? (isLeapYear ? 29 : 28) : [4, 6, 9, 11].contains(date[1]) ? 30 : 31
    let rest: Substring = word.dropFirst(10)
    return (1...dayCount).contains(date[2])
      && (rest.isEmpty || (rest.first == "t" || rest.first == " ") && isTime(rest.dropFirst(), allowsOffset: true))
  }

  private static func isTime(_ text: Substring, allowsOffset: Bool) -> Bool {
    // The seconds may be 60, because RFC 3339 allows a leap second.
    guard let time: [Int] = fields(of: text.prefix(8), shapedLike: "00:00:00"), time[0] < 24, time[1] < 60, time[2] <= 60 else {
      return false
    }
    var rest: Substring = text.dropFirst(8)
    if rest.first == ".", rest.dropFirst().first?.isNumber == true { rest = rest.dropFirst().drop(while: { $0.isNumber }) }
    if rest.isEmpty || !allowsOffset { return rest.isEmpty }
    guard let offset: [Int] = fields(of: rest, shapedLike: rest.first == "+" ? "+00:00" : "-00:00") else { return rest == "z" }
    return offset[0] < 24 && offset[1] < 60
  }

  /// Returns the numbers in `text` if it matches `shape`, in which each 0 is a placeholder for any digit, as in `0000-00-00`.
  private static func fields(of text: Substring, shapedLike shape: String) -> [Int]? {
    guard text.lazy.map({ $0.isNumber ? "0" : $0 }).elementsEqual(shape) else { return nil }
    return text.split { !$0.isNumber }.compactMap { Int($0) }
  }
}
