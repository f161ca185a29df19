import Raft

extension String {
  /// The text of a scenario or lesson, with the current rules in its `cluster` line. The program takes a text without them for a user's old
  /// file, so use this for one that a test opens as a file. A text without that line gets one, below its title.
  package var withCurrentRules: String {
    let word: String = "rules=\(Release.current.name)"
    var lines: [String] = split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    if let position: Int = lines.firstIndex(where: { $0.hasPrefix("cluster ") }) {
      lines[position] += " " + word
    } else {
      lines.insert("cluster " + word, at: hasPrefix("#") ? 1 : 0)
    }
    return lines.joined(separator: "\n")
  }
}
