import Raft
import RaftSimulation

extension QuorumCount {
  /// What is said of each half, the incoming one first; the name of the half is `incoming` or `outgoing`.
  func words(joinedBy separator: String = " and ", _ half: (Half, String) -> String) -> String {
    let names = ["incoming", "outgoing"]
    return zip(halves, names).map { half($0, $1) }.joined(separator: separator)
  }

  /// Each half's count against its quorum: `2 ≥ 2`, with two halves `3 ≥ 3 (incoming half)` and `1 < 2 (outgoing half)`.
  var comparisons: [String] {
    let names = outgoing == nil ? [""] : [" (incoming half)", " (outgoing half)"]
    return zip(halves, names).map { half, name in "\(half.agreeing.count) \(half.isReached ? "≥" : "<") \(half.needed)\(name)" }
  }

  /// `2 more grants`, or, with two halves, `1 more grant in the outgoing half`: what is missing by the rule, whatever this core takes for a
  /// quorum. Nil where nothing is.
  func missing(_ noun: String) -> String? {
    let names = outgoing == nil ? [""] : [" in the incoming half", " in the outgoing half"]
    let parts = zip(halves, names).compactMap { half, name -> String? in
      let missing = QuorumSize.classic(voters: half.voters.count) - half.agreeing.count
      return missing > 0 ? counted(missing, "more \(noun)") + name : nil
    }
    return parts.isEmpty ? nil : parts.joined(separator: " and ")
  }
}
