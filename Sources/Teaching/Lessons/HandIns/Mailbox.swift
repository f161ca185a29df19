import TextFormats

/// Recognizes what mail programs export: a folder in the mbox format, and a message with encoded parts.
enum Mailbox {
  /// The number of the line at which each message starts. That line begins with `From `, and the headers below it name a sender.
  static func messageStarts(in lines: [String]) -> [Int] {
    var starts: [Int] = []
    var separator: Int?
    for (position, line) in lines.enumerated() {
      if line.utf8.starts(with: "From ".utf8) {
        separator = position + 1
      } else if line.isEmpty {
        separator = nil
      } else if let start = separator, Keyword.folded(line).utf8.starts(with: "from:".utf8) {
        starts.append(start)
        separator = nil
      }
    }
    return starts
  }

  /// The number of the first header line that declares a Base64 body or attachment. Quoted-printable text leaves tokens readable.
  static func base64Header(in lines: [String]) -> Int? {
    let header = "content-transfer-encoding:base64"
    let position = lines.firstIndex { line in
      let start = Keyword.folded(String(decoding: line.utf8.prefix(2 * header.utf8.count), as: UTF8.self))
      return start.utf8.filter { !" \t".utf8.contains($0) }.starts(with: header.utf8)
    }
    return position.map { $0 + 1 }
  }
}
