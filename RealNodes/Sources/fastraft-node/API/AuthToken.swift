import Platform

/// The bearer token for fault commands. It is read from a file, since process arguments are visible to all users.
struct AuthToken {
  private static let lengthMin = 16

  let path: String
  private let header: [UInt8]

  /// Creates the file with a random token and mode 600 if it is missing.
  init(path: String) throws {
    self.path = path
    let file = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
    if file >= 0 {
      let digits = (0..<32).map { _ in String(Int.random(in: 0..<16), radix: 16) }.joined()
      defer { close(file) }
      if !SystemFile.write("\(digits)\n", to: file) {
        defer { unlink(path) }
        throw NodeError.system(path)
      }
    }
    let words: [Substring] = (try? String(contentsOfFile: path, encoding: .utf8))?.split(whereSeparator: \.isWhitespace) ?? []
    guard words.count == 1, let text: Substring = words.first, text.count >= Self.lengthMin, text.allSatisfy(\.isASCII) else {
      throw NodeError(
        "\(path): expected a file with a token, one word of at least \(Self.lengthMin) letters and digits", status: .badOption)
    }
    var status = stat()
    guard stat(path, &status) == 0, status.st_mode & 0o077 == 0, [0, geteuid()].contains(status.st_uid) else {
      throw NodeError(
        "\(path): other users can read or change the token; use a file that you own, and run chmod 600 on it", status: .badOption)
    }
    header = Array("Bearer \(text)".utf8)
  }

  /// Checks an `Authorization` header against the token, in constant time.
  func matches(_ authorization: String?) -> Bool {
    let shown = Array((authorization ?? "").utf8)
    return shown.count == header.count && zip(shown, header).reduce(0) { $0 | ($1.0 ^ $1.1) } == 0
  }
}
