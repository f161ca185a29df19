#if RealNodes
  import Raft

  extension RawNode {
    /// The best target for a leadership transfer: the active voter with the longest log.
    var successor: NodeID? {
      let id = basicStatus.id
      var best: (node: NodeID, match: LogIndex)?
      withProgress { node, progress in
        if node == id || progress.isLearner || !progress.recentActive { return }
        if progress.match >= best?.match ?? 0 { best = (node, progress.match) }
      }
      return best?.node
    }
  }
#endif
