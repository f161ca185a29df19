/// Recognizes an event that was decoded wrongly because its file changes encoding, as when PowerShell's `>>` appends UTF-16 to UTF-8.
enum EncodingChange {
  static let problem: String = "the encoding changes here, or is UTF-16 without a byte order mark; save the whole file as UTF-8"

  private static let garbledTexts: [[UInt8]] = ["\"event\"", "@raft {"].flatMap(garbled)

  static func hasGarbledEvent(_ line: UnsafeRawBufferPointer) -> Bool {
    let isPlainASCII = line.allSatisfy { $0 != 0 && Unicode.ASCII.isASCII($0) }
    return !isPlainASCII && garbledTexts.contains { line.firstPosition(of: $0) != nil }
  }

  /// What ASCII text turns into when it is decoded in each wrong way.
  private static func garbled(_ text: String) -> [[UInt8]] {
    let characters = text.utf8.map { UInt16($0) }
    let utf16AsUTF8 = Array(characters.map { [$0] }.joined(separator: [0]))
    let wrongByteOrder = characters.map { $0.byteSwapped }
    var forms = [utf16AsUTF8, wrongByteOrder]
    for alignment in 0...1 {
      let pairStarts = stride(from: alignment, to: characters.count - 1, by: 2)
      let utf8AsUTF16 = pairStarts.map { characters[$0] | characters[$0 + 1].byteSwapped }
      forms.append(utf8AsUTF16)
      forms.append(utf8AsUTF16.map { $0.byteSwapped })
    }
    return forms.map { Array(String(decoding: $0, as: UTF16.self).utf8) }
  }
}
