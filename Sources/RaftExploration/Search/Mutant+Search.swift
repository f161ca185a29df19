import RaftSimulation

extension Mutant {
  /// What it takes to show that the rule is off, where searches have none of that; nil where a search can show it.
  ///
  /// - Parameter bounds: what the search has: a change of the members, reads, slow disks, the fast track.
  public func beyondSearch(bounds: ExplorationBounds = ExplorationBounds()) -> String? {
    switch name {
    case "M18": bounds.change != nil ? nil : "configuration changes"
    case "M19", "M20", "M21": bounds.change == nil ? "configuration changes" : "several configuration changes in a row"
    case "M23": bounds.hasReads ? nil : "reads"
    case "M24": "restarts that lose what clients have proposed"
    case "M25": "members with different settings"
    case "M26": bounds.hasSlowDisks ? nil : "writes that wait for a slow disk"
    default: nil
    }
  }
}
