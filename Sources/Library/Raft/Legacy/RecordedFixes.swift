/// How a recording names its release. Up to 0.10 each fix has a flag, which is set only if the fix matters under the node's settings.
/// Later recordings have a number too.
struct RecordedFixes {
  /// Lower numbers were never released.
  private static let numberedReleases: [(release: Release, number: UInt64)] = [(.release11, 5), (.current, 6)]

  var confirmsReadsAlone: Bool
  var hidesGrantedCommit: Bool
  var appliesAfterTermIsDurable: Bool
  var disablesFastProposals: Bool
  var hasNumber: Bool
  private var release: Release

  /// - Parameter forbidsFastProposals: Whether the node has the fast track, but may not forward proposals.
  init(of legacy: Legacy, writesAsynchronously: Bool, forbidsFastProposals: Bool) {
    confirmsReadsAlone = !legacy.waitsForLearnerToConfirmReads
    hidesGrantedCommit = !legacy.overlooksHiddenCommit
    appliesAfterTermIsDurable = !legacy.appliesBeforeTermIsDurable && (writesAsynchronously || !legacy.deliversWhileWriting)
    disablesFastProposals = !legacy.proposesFastWithoutForwarding && forbidsFastProposals
    hasNumber = legacy.release >= .release11
    release = legacy.release
  }

  /// Call this after archiving the flags.
  mutating func serializeNumber(through archive: inout some StateArchive) {
    guard hasNumber else { return }
    var number: UInt64 = Self.numberedReleases.first { $0.release == release }?.number ?? 0
    archive.serialize(&number)
    guard let named = Self.numberedReleases.first(where: { $0.number == number }) else {
      return archive.refuse("it uses rules that this version does not know")
    }
    release = named.release
  }

  /// Gives `legacy` the release that was read or, without a number, the newest one that behaves as the flags say.
  func restore(_ legacy: inout Legacy, writesAsynchronously: Bool, forbidsFastProposals: Bool) {
    legacy.imitatesPreVotesOfRelease6 = hasNumber && !hidesGrantedCommit
    if hasNumber {
      legacy.release = release
    } else if !confirmsReadsAlone {
      legacy.release = .release5
    } else if !hidesGrantedCommit {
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
