/// How a recording of a node's inputs names the release that made it, so that a replay runs the same rules. Up to 0.10, each fix has a
/// flag, which is set only if the fix matters under the node's settings. Later recordings also have a number for the release.
struct RecordedFixes {
  /// Lower numbers were never released.
  private static let numberedReleases: [(release: Release, number: UInt64)] = [
    (.release11, 5), (.release12, 6), (.release13, 7), (.current, 8),
  ]

  var confirmsReadsAlone: Bool
  /// Whether the node enters the term of a granted pre-vote before it takes its commit position (rule E9.3).
  var entersTermOfGrant: Bool
  var appliesAfterTermIsDurable: Bool
  var disablesFastProposals: Bool
  /// Whether a number for the release follows the flags, as it does since 0.11.
  var hasNumber: Bool
  private var release: Release

  /// - Parameter forbidsFastProposals: Whether the node has the fast track, but may not forward proposals.
  init(of legacy: Legacy, writesAsynchronously: Bool, forbidsFastProposals: Bool) {
    confirmsReadsAlone = !legacy.waitsForLearnerToConfirmReads
    entersTermOfGrant = !legacy.overlooksHiddenCommit
    appliesAfterTermIsDurable = !legacy.appliesBeforeTermIsDurable && (writesAsynchronously || !legacy.deliversWhileWriting)
    disablesFastProposals = !legacy.proposesFastWithoutForwarding && forbidsFastProposals
    hasNumber = legacy.release >= .release11
    release = legacy.release
  }

  /// Writes or reads the number that stands for the release, if the recording has one. Call this after archiving the flags.
  mutating func serializeNumber(through archive: inout some StateArchive) {
    guard hasNumber else { return }
    var number: UInt64 = Self.numberedReleases.first { $0.release == release }?.number ?? 0
    archive.serialize(&number)
    guard let named = Self.numberedReleases.first(where: { $0.number == number }) else {
      return archive.refuse("it uses rules that this version does not know")
    }
    release = named.release
  }

  /// Sets `legacy` to the release that made a recording. Since 0.11, a recording has a number for its release. Without one, take the last
  /// release before the oldest fix that the flags show as missing, or 0.10 if none is.
  func restore(_ legacy: inout Legacy, writesAsynchronously: Bool, forbidsFastProposals: Bool) {
    // Every release with a number has rule E9.3, so a node without it was imitating release 0.6.
    legacy.imitatesPreVotesOfRelease6 = hasNumber && !entersTermOfGrant
    if hasNumber {
      legacy.release = release
    } else if !confirmsReadsAlone {
      legacy.release = .release5
    } else if !entersTermOfGrant {
      legacy.release = .release7
    } else if writesAsynchronously && !appliesAfterTermIsDurable {
      legacy.release = .release8
    } else if forbidsFastProposals && !disablesFastProposals {
      legacy.release = .release9
    } else {
      legacy.release = .release10
    }
  }
}
