import TextFormats

/// Recognizes the mbox format, in which mail programs export a folder.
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
}
