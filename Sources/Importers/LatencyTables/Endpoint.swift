import Tables

/// The end of a link that a heading such as `from` or `dst_region` names.
enum Endpoint {
  case source, destination

  private static let sourceWords: Set<String> = ["from", "source", "sources", "src", "origin", "sending", "sender", "client"]
  private static let destinationWords: Set<String> = [
    "to", "destination", "destinations", "dest", "dst", "target", "targets", "receiving", "receiver", "server",
  ]
  private static let wordCountMax: Int = 3

  init?(heading: String) {
    let words = HeadingWord.words(of: heading).map { $0.text }
    let isSource = words.contains(where: Self.sourceWords.contains)
    let isDestination = words.contains(where: Self.destinationWords.contains)
    // The first word decides in `source_server`, but "From \ To" is the corner of a matrix.
    let namesHost = ["client", "server"].contains(words.last)
    guard words.count <= Self.wordCountMax, isSource != isDestination || (isSource && namesHost) else { return nil }
    self = isSource && !Self.destinationWords.contains(words[0]) ? .source : .destination
  }
}
