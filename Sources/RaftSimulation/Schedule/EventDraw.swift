/// The random choices that a schedule makes for an event, used as the subject of ``DrawPurpose/target``.
///
/// The raw values are part of each draw's key, so changing one changes the schedule of every seed.
enum EventDraw: UInt64 {
  // The target of an event.
  case node = 0
  case message = 1
  case key = 2
  case transferee = 3
  case isSnapshotOnly = 4
  case isPut = 5
  case contender = 6
  case secondContender = 7
  case crashPoint = 8
  case cutLink = 9
  case writingNode = 19
  case isLeaderCrashed = 13
  case isClockFastest = 18
  case isSlowestDiskSkipped = 41
  case isReleased = 42
  case heldMessage = 43
  /// Which side of a partition a node is on. The node ID is added to the raw value.
  case partitionSide = 100

  // Message order.
  case isReordered = 10
  case reorderedMessage = 11
  case isStalledMessageSpared = 12
  /// Whether a message in an exchange is delivered. The message number is added to the raw value.
  case isExchanged = 1_048_576

  // Membership changes.
  case changedMember = 20
  case memberChangeKind = 21
  case firstJointMember = 22
  case firstJointKind = 23
  case secondJointMember = 24
  case secondJointKind = 25
  case jointTransition = 26

  // An election right after a fast commit, and the reads that follow it.
  case isElectionAfterFastCommit = 14
  case isOldLeaderCrashed = 15
  case candidateAfterFastCommit = 16
  case isOldLeaderMessageLost = 17
  case isReadAfterElection = 27
  case isReadElsewhere = 28
  case otherReader = 29
  case isElectionBesideMemberChange = 44

  // Crashes after a promise, and campaigns repeated after a restart.
  case isCrashAfterPromise = 30
  case isCommittedBeside = 31
  case isFirstCampaignDurable = 32
  case isElectedBeforeRestart = 33
  case isSecondCampaignDurable = 34
  case isFirstCampaignAnswered = 35
  case hasForgetfulNode = 36
  case forgetfulNode = 37
  case promise = 38
  case isRestartedAfterPromise = 39

  // A short-lived leader.
  case risingNode = 45
  case successor = 46
  case proposalsAlone = 47

  // Duels.
  case isRareStateFollowed = 50
  case isMemberChangedFirst = 60
  case isFirstChangeJoint = 61
  /// Whether the leader proposes and, if not, which node does.
  case proposer = 62
  case isDuellingLeaderCrashed = 63
  case isDuellingLeaderRestarted = 64
  case isOldLeadersProposalPut = 65
  case isLeaderDurable = 66
  case committingOrder = 67
  case votingOrder = 68
  case rivalOrder = 69
  case isRivalLeastUpToDate = 70
  case anyRival = 71
  case isFirstProposalPut = 72
}
