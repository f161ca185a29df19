#if RealNodes
  import Raft
  import RaftRecording

  /// A proposal whose latency is being measured.
  struct LatencySample {
    let request: UInt64
    let isFast: Bool
    let start: ContinuousClock.Instant
  }

  extension ReplicatedNode {
    /// The track on which this node sends its proposals.
    public var track: TrackChoice {
      if !config.raft.enableFastPath { return TrackChoice(isFast: false, reason: "the fast track is off") }
      if node.basicStatus.softState.role == .leader { return TrackChoice(isFast: false, reason: "a leader appends its own proposals") }
      if config.raft.disableProposalForwarding { return TrackChoice(isFast: false, reason: "only the leader may propose") }
      var choice: TrackChoice = config.forcesFastTrack ? TrackChoice(isFast: true, reason: "the fast track is forced") : chooser.choice
      choice.isDirect = asksForDirectCommits
      return choice
    }

    /// Discards the measurements, which hold only for one leader.
    func resetTrackChoice() {
      chooser = TrackChooser()
      latencySamples = []
      leaderDistance = LeaderDistance()
      roundTripSample = nil
    }

    /// Reports the current ``track`` to the node's observers, such as `fastraft attach`.
    func reportTrack() {
      if config.raft.enableFastPath { recorder?.report(TrackReport(isFast: track.isFast, reason: track.reason)) }
    }

    /// Proposes a batch on the track that ``TrackChooser`` selects. The choice is recorded as an input to the Raft node, so a replay uses
    /// the same track.
    func proposeOnBestTrack(_ payloads: [[UInt8]], waitingCount: Int) throws(RaftError) -> [ProposalReceipt] {
      guard config.raft.enableFastPath, !config.forcesFastTrack, node.basicStatus.softState.role != .leader else {
        return try node.propose(batch: payloads)
      }
      updateDirectCommits()
      let isFast: Bool = chooser.choose(waitingCount: waitingCount, byteCount: payloads.reduce(0) { $0 + $1.count }, at: now)
      if node.fastProposalsSuspended == isFast { node.fastProposalsSuspended = !isFast }
      let receipts: [ProposalReceipt] = try node.propose(batch: payloads)
      guard let request = RequestID(prefixOf: payloads[0]) else { return receipts }
      startRoundTrip(of: request)
      if chooser.wantsSample {
        let wentFast: Bool = if case .fast = receipts[0] { true } else { false }
        // Keep only the most recent pending samples. An older sample may never complete, because its proposal may have been lost.
        latencySamples = latencySamples.suffix(15) + [LatencySample(request: request.number, isFast: wentFast, start: .now)]
      }
      return receipts
    }

    func measureLatency(ofApplied request: UInt64) {
      guard let position: Int = latencySamples.firstIndex(where: { $0.request == request }) else { return }
      let sample: LatencySample = latencySamples.remove(at: position)
      chooser.record(.now - sample.start, isFast: sample.isFast)
    }
  }
#endif
