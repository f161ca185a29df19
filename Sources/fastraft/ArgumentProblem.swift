import ArgumentParser

/// A command-line error, on one line.
struct ArgumentProblem {
  let line: String

  /// Joins ArgumentParser's message into one line, and adds the usage if the message doesn't say what is accepted.
  init(_ error: any Error) {
    let lines = Fastraft.message(for: error).split(separator: "\n").map(\.trimmingBlanks)
    let sentences = lines.joined(separator: " ").split(separator: ". ").map { $0.prefix(1).lowercased() + $0.dropFirst() }
    var text = sentences.joined(separator: "; ")
    if text.hasSuffix(".") { text.removeLast() }
    if ![" expected ", " accepted ", " one of", ": did you mean"].contains(where: text.contains) {
      text += (text.hasSuffix("?") ? " usage: " : "; usage: ") + Self.usage(for: error)
    }
    line = text
  }

  /// The usage of the command that was being parsed.
  private static func usage(for error: any Error) -> String {
    let lines = Fastraft.fullMessage(for: error).split(separator: "\n")
    return lines.first { $0.hasPrefix("Usage: ") }?.dropFirst("Usage: ".count).trimmingBlanks ?? Fastraft.screenUsage
  }
}

extension Substring {
  fileprivate var trimmingBlanks: String {
    String(drop { $0 == " " }.reversed().drop { $0 == " " }.reversed())
  }
}
