import StateSearch

extension OnwardSearch {
  /// Returns one shard of this search. The shard begins at the search's starting state.
  package func shard(_ place: ShardContext) -> any SearchShard<OnwardReport.Counterexample> {
    // A simulated cluster takes about ten times as long to expand as a model state, so expand fewer states between checkpoints.
    var place = place
    place.statesPerPiece = max(place.statesPerPiece / 10, 1)
    return search.shard(place)
  }
}
