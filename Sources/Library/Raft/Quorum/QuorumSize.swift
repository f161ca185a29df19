/// Quorum sizes for `n` voters (fast-track rule R1).
public enum QuorumSize {
  /// The classic quorum, C(n) = ⌊n/2⌋+1. Note that ⌈n/2⌉ is not a majority for even n.
  @inlinable
  public static func classic(voters count: Int) -> Int { count / 2 + 1 }

  /// The fast quorum, F(n) = ⌈3n/4⌉. It is the smallest F with C > 2(n − F), so the members of any fast quorum form a strict majority of
  /// any classic quorum.
  @inlinable
  public static func fast(voters count: Int) -> Int { (3 * count + 3) / 4 }

  /// The number of reports that make a strict majority during a new leader's recovery (rule R10). Each granted vote carries one report.
  @inlinable
  public static func reports(grants count: Int) -> Int { count / 2 + 1 }
}

extension QuorumSize {
  /// The classic quorum size, which the `halfIsClassicQuorum` mutant lowers to ⌈n/2⌉ in violation of rule R1.
  @inline(__always)
  package static func classic(voters count: Int, broken: BrokenRules) -> Int {
    broken.contains(.halfIsClassicQuorum) ? (count + 1) / 2 : classic(voters: count)
  }

  /// The fast quorum size, which the `classicQuorumCommitsFast` mutant lowers to the classic quorum in violation of rule R1.
  @inline(__always)
  package static func fast(voters count: Int, broken: BrokenRules) -> Int {
    broken.contains(.classicQuorumCommitsFast) ? classic(voters: count, broken: broken) : fast(voters: count)
  }
}
