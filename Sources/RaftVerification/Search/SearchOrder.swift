/// In which order a search looks into states.
public enum SearchOrder: Hashable, Sendable {
  /// Nearest first: the first counterexample is a shortest one.
  case breadthFirst
  /// Newest first: far states come early. Such a search uses one core.
  case depthFirst
}
