/// The type of a campaign.
enum CampaignKind {
  /// A pre-vote round, which checks whether an election could be won.
  case preElection
  /// A normal election.
  case election
  /// An election requested by the leader for a leadership transfer. Voters ignore the leader's lease.
  case transfer

  /// The context that marks vote requests as part of a leadership transfer (etcd/raft's `campaignTransfer`).
  static let transferContext = Array("CampaignTransfer".utf8)
}
