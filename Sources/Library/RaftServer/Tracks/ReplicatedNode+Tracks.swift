#if RealNodes
  import Raft
  import RaftRecording

  extension ReplicatedNode {
    /// The track on which this node sends its proposals.
    public var track: TrackChoice {
      if !config.raft.enableFastPath { return TrackChoice(isFast: false, reason: "the fast track is off") }
      if node.basicStatus.softState.role == .leader { return TrackChoice(isFast: false, reason: "a leader appends its own proposals") }
      if config.raft.disableProposalForwarding { return TrackChoice(isFast: false, reason: "only the leader may propose") }
      var choice: TrackChoice = followersTrack
      choice.isDirect = asksForDirectCommits
      return choice
    }

    private var followersTrack: TrackChoice {
      if config.forcesFastTrack { return TrackChoice(isFast: true, reason: "the fast track is forced") }
      if let reason: String = chooser.reasonForClassic(isLeaderFar: leaderDistance.isFar) {
        return TrackChoice(isFast: false, reason: reason)
      }
      return switch node.replica.steppingAsideCause {
      case .acknowledgementsFirst: TrackChoice(isFast: false, reason: "a majority answers sooner than a fast quorum")
      case .slowDisk: TrackChoice(isFast: false, reason: "a sync takes longer than a round trip to the leader")
      case .fewVoters where !state.members.voters.isEmpty:
        TrackChoice(isFast: false, reason: "with so few voters, the leader answers as soon as votes could")
      case .fewVoters, nil: TrackChoice(isFast: true, reason: "the fast track may save time")
      }
    }

    /// Discards the measurements, which hold only for one leader.
    func resetTrackChoice() {
      chooser = TrackChooser()
      leaderDistance = LeaderDistance()
      roundTripSample = nil
    }

    /// Reports the current ``track`` to the node's observers, such as `fastraft attach`.
    func reportTrack() {
      if config.raft.enableFastPath { recorder?.report(TrackReport(isFast: track.isFast, reason: track.reason)) }
    }

    /// Proposes a batch on the classic track if ``TrackChooser`` says so. The choice is recorded as an input to the Raft node, so a
    /// replay uses the same track.
    func proposeOnBestTrack(_ payloads: [[UInt8]], waitingCount: Int) throws(RaftError) -> [ProposalReceipt] {
      guard config.raft.enableFastPath, !config.forcesFastTrack, node.basicStatus.softState.role != .leader else {
        return try node.propose(batch: payloads)
      }
      updateDirectCommits()
      chooser.note(waitingCount: waitingCount, byteCount: payloads.reduce(0) { $0 + $1.count }, at: now)
      let isClassic: Bool = chooser.reasonForClassic(isLeaderFar: leaderDistance.isFar) != nil
      if node.fastProposalsSuspended != isClassic { node.fastProposalsSuspended = isClassic }
      let receipts: [ProposalReceipt] = try node.propose(batch: payloads)
      if let request = RequestID(prefixOf: payloads[0]) { startRoundTrip(of: request) }
      return receipts
    }
  }
#endif
