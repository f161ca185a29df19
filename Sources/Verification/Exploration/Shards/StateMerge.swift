/// Merges the states found by several shards into one sequence, sorted by each state's `ChoicePath`. Only one file per shard is held in
/// memory at a time.
struct StateMerge {
  private struct Source {
    var names: ArraySlice<String>
    var states = FrontierFile(ShardFile(""))

    mutating func advance(_ place: ShardContext) throws -> Bool {
      while try !states.advance() {
        guard let name = names.popFirst() else { return false }
        states = FrontierFile(try ShardFile(name, at: place))
      }
      return true
    }
  }

  /// For each shard, the names of the files that it wrote, in order.
  let names: [[String]]
  let place: ShardContext

  func read(into take: (StateHash, ChoicePath) throws -> Void) throws {
    var sources = try names.compactMap { names in
      var source = Source(names: names[...])
      return try source.advance(place) ? source : nil
    }
    while let first = sources.indices.min(by: { sources[$0].states.path.lexicographicallyPrecedes(sources[$1].states.path) }) {
      try take(sources[first].states.hash, sources[first].states.path)
      if try !sources[first].advance(place) { sources.remove(at: first) }
    }
  }
}
