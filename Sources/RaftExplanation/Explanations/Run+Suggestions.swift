import RaftSession

extension Run {
  /// How a line of the command language may go on; messages are described by what they say.
  public func suggestions(for line: String) -> [Suggestion] {
    suggestions(for: line, describing: Explainer(cluster).text)
  }
}
