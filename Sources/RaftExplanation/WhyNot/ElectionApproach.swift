/// What can be done first so that a node is elected, where a campaign alone does not do it or costs entries.
struct ElectionApproach: Equatable {
  /// Whether the leader hands over: that costs nothing, and needs no campaign.
  var isHandover = false
  /// Whether what is held back between the leader and the node is released first.
  var releasesHeld = false
  /// Whether the entries that are on their way to the node arrive first, so that its log is as new as the others'.
  var takesEntries = false
  /// How often the node campaigns; each time in a new term, in which nobody has voted yet.
  var campaignCount = 1
  /// Whether the leases of the others run out first.
  var outlastsLeases = false

  /// Whether entries may be kept by it that a campaign would lose.
  var mayLoseLess: Bool { isHandover || takesEntries || campaignCount == 0 }

  /// What is under way already is given its time.
  static let underWay = ElectionApproach(campaignCount: 0)

  /// A campaign and nothing else; for a candidate that is another one.
  static let plain = ElectionApproach()

  /// Those that take no time, the gentlest first.
  static let immediate = [
    underWay, ElectionApproach(isHandover: true, campaignCount: 0),
    ElectionApproach(isHandover: true, releasesHeld: true, campaignCount: 0), ElectionApproach(takesEntries: true), plain,
    ElectionApproach(campaignCount: 2), ElectionApproach(takesEntries: true, campaignCount: 2),
  ]

  /// Those that take time.
  static let patient = [
    ElectionApproach(outlastsLeases: true), ElectionApproach(takesEntries: true, outlastsLeases: true),
    ElectionApproach(campaignCount: 2, outlastsLeases: true),
  ]
}
