/// The media types that a client accepts (RFC 9110, section 12.5.1).
struct AcceptHeader {
  private var weights: [String: Double] = [:]

  init(_ text: String) {
    for range in text.lowercased().filter({ !$0.isWhitespace }).split(separator: ",") {
      let parts: [Substring] = range.split(separator: ";")
      let weight: Double = parts.dropFirst().first { $0.hasPrefix("q=") }.flatMap { Double($0.dropFirst(2)) } ?? 1
      if let type: Substring = parts.first { weights[String(type)] = weight }
    }
  }

  /// Whether the client names `application/octet-stream`, and likes plain text no better.
  var prefersBytes: Bool {
    guard let weight: Double = weights["application/octet-stream"], weight > 0 else { return false }
    return weight >= weights["text/plain"] ?? weights["text/*"] ?? weights["*/*"] ?? 0
  }
}
