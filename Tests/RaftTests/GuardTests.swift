import Foundation
import Raft
import Testing

/// Every guard of the core is to have a mutant: a `BrokenRule` whose hook stands at the guard. What a guard is, a program can only tell by its
/// form: a `guard`, or an `if` whose block ends by leaving (`return`, `throw`, `continue`, `break`). This test counts, file by file, those that
/// have no hook in them or right before them. They were there when the count was first taken: guards against states of our own, early ways
/// out for speed, second halves of other guards; that no behaviour of a cluster rests on any of them is not shown. Their number may not grow.
///
/// The test does not see guards of another form: a clamp (`min`), a condition inside an expression, a case of a `switch`, an order of statements,
/// a value that is kept or reset. Those that the catalogue has were found by reading. Nor does it see whether a mutant breaks the guard
/// that it stands at: `fastraft mutants` shows that.
@Suite("Guards of the core") struct GuardTests {
  /// How many guards without a mutant a file may have. Who adds a guard adds its mutant; where there is nothing to switch off, because no
  /// behaviour of a cluster rests on the guard, the number rises by one and the commit says why.
  private static let withoutMutant: [String: Int] = [
    "Log/AtIndex.swift": 3, "Log/MemoryStorage.swift": 16, "Log/PagedArray.swift": 2, "Log/RaftLog.swift": 24,
    "Log/SelfApprovedSlots.swift": 3, "Log/Unstable.swift": 8, "Membership/Changer+Restore.swift": 1, "Membership/Changer.swift": 9,
    "Membership/ConfChange+Coding.swift": 1, "Membership/ConfChangeSingle+Text.swift": 3, "Membership/ConfChangeV2+Coding.swift": 1,
    "Membership/ProgressTracker+Membership.swift": 1, "Membership/ProtobufReader.swift": 8, "Node/Candidacy.swift": 2,
    "Node/Config.swift": 1, "Node/ContentionWatch.swift": 1, "Node/FastProposer.swift": 4, "Node/Node+Operations.swift": 4,
    "Node/Node+Proposals.swift": 5,
    "Node/Node+Readies.swift": 9, "Node/Node.swift": 1, "Node/PossibleEntries.swift": 2, "Node/RawNode+Async.swift": 2,
    "Node/RawNode+FastStatus.swift": 1, "Node/RawNode+Ready.swift": 3, "Node/RawNode.swift": 11, "Node/ReadOnlyRequests.swift": 2,
    "Node/Replica+Demotion.swift": 2, "Node/Replica+Election.swift": 8, "Node/Replica+FastDeciding.swift": 13,
    "Node/Replica+FastProposing.swift": 18, "Node/Replica+FastTrackState.swift": 3, "Node/Replica+FastVoting.swift": 7,
    "Node/Replica+Follower.swift": 10, "Node/Replica+Leader.swift": 9, "Node/Replica+Membership.swift": 5,
    "Node/Replica+ReadIndex.swift": 5, "Node/Replica+Recovery.swift": 4, "Node/Replica+Replication.swift": 9,
    "Node/Replica+Roles.swift": 2, "Node/Replica+Snapshot.swift": 7, "Node/Replica+Step.swift": 8, "Node/Replica+Transfer.swift": 6,
    "Node/Replica+Validation.swift": 2, "Node/Replica.swift": 9, "Node/RoleState.swift": 1, "Tracker/PeerProgress.swift": 4,
    "Node/InputRecorder.swift": 1,
    "Node/Node+Outcomes.swift": 6,
    "Node/Node+Reads.swift": 4,
    "Log/ReadPause.swift": 2,
    "Log/SnapshotDrafts.swift": 3,
    "Tracker/Inflights.swift": 2,
    "Tracker/ProgressMap.swift": 5,
    "Node/RawNode+Erasing.swift": 1,
    "Tracker/ProgressTracker.swift": 4,
  ]

  private static let sources = URL(fileURLWithPath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
    .deletingLastPathComponent().appendingPathComponent("Sources/Raft")

  private static let directories = ["Log", "Membership", "Node", "Tracker"]

  @Test("A new guard comes with a mutant") func census() throws {
    var found: [String: Int] = [:]
    for directory in Self.directories {
      let folder = Self.sources.appendingPathComponent(directory)
      for name in try FileManager.default.contentsOfDirectory(atPath: folder.path).sorted() where Self.hasGuards(name) {
        let text = try String(contentsOf: folder.appendingPathComponent(name), encoding: .utf8)
        let count = Self.guardCount(in: text)
        if count > 0 { found["\(directory)/\(name)"] = count }
      }
    }
    for (file, count) in found.sorted(by: { $0.key < $1.key }) {
      let most = Self.withoutMutant[file] ?? 0
      #expect(
        count <= most, "\(file) has \(count) guards without a mutant, and may have \(most): a new guard needs a BrokenRule at its place")
    }
    let gone = Self.withoutMutant.keys.filter { found[$0] == nil }
    #expect(gone.isEmpty, "\(gone.sorted()) have no guards without a mutant any more: take them out of the list")
  }

  @Test("A mutant is one hook, so each rule is stated once") func oneHookEach() throws {
    var places: [Substring: [String]] = [:]
    for path in try SourceTree.files(below: "Sources/Raft", suffix: ".swift") {
      for hook in try SourceTree.text(path).matches(of: #/contains\(\.(\w+)\)/#) { places[hook.1, default: []].append(path) }
    }
    for rule in BrokenRule.allCases {
      let found = places["\(rule)"] ?? []
      #expect(found.count == 1, "\(rule) is asked for in \(found)")
    }
  }

  @Test("Guards are told by their form") func forms() {
    let text = """
        guard a, b else { return }
        guard let c,
          d
        else {
          throw e
        }
        if f { return }
        if g {
          note()
          return h
        }
        if i {
          note()
        } else if j {
          throw k
        } else {
          return l
        }
        if m && !broken.contains(.mutant) { continue }
      """
    #expect(Self.guardCount(in: text) == 5)
  }

  /// What a file of invariants looks at is no guard: no behaviour rests on it.
  private static func hasGuards(_ name: String) -> Bool { name.hasSuffix(".swift") && !name.hasSuffix("+Invariants.swift") }

  /// A hook, or a rule that several guards share and that has the hook in it.
  private static let hooks = ["broken.contains(", "hearsOlderTerm(", "opensGate(", "windowEnd", "fastVoters", "demandsFastPathOfPeers"]

  private static let waysOut = ["return", "throw ", "continue", "break"]

  private static func guardCount(in text: String) -> Int {
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    return lines.indices.count { isGuard(lines, $0) && !hasHook(lines, $0) }
  }

  private static func hasHook(_ lines: [String], _ position: Int) -> Bool {
    lines[max(position - 2, 0)...min(position + 1, lines.count - 1)].contains { line in hooks.contains { line.contains($0) } }
  }

  private static func isGuard(_ lines: [String], _ position: Int) -> Bool {
    let line = lines[position].trimmingCharacters(in: .whitespaces)
    if line.hasPrefix("guard ") || line.contains(" guard ") && !line.hasPrefix("//") { return true }
    guard line.hasPrefix("if ") || line.hasPrefix("} else if ") else { return false }
    if let brace = line.range(of: " { "), line.hasSuffix("}") { return waysOut.contains { line[brace.upperBound...].hasPrefix($0) } }
    guard line.hasSuffix("{") else { return false }
    let margin = lines[position].prefix { $0 == " " }
    guard let end = lines[(position + 1)...].firstIndex(where: { $0.hasPrefix(margin + "}") }) else { return false }
    let last = lines[end - 1].trimmingCharacters(in: .whitespaces)
    return waysOut.contains { last.hasPrefix($0) }
  }
}
