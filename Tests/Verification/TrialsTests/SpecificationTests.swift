import Foundation
import Runs
import Simulation
import TestSupport
import Testing

@Suite("The specification in TLA+") struct SpecificationTests {
  private static let package = SourceTree.root
  private static let folder = package.appendingPathComponent("Specification")

  /// Whether TLC and Java are installed.
  private static let isCheckable: Bool = {
    let environment = ProcessInfo.processInfo.environment
    let jar = environment["FASTRAFT_TLC"] ?? package.appendingPathComponent(".build/tla2tools.jar").path
    let folders = (environment["PATH"] ?? "").split(separator: ":")
    return FileManager.default.fileExists(atPath: jar) && folders.contains { FileManager.default.isExecutableFile(atPath: "\($0)/java") }
  }()

  /// The name and expected result of each search.
  private static func searches() throws -> [(name: String, result: String)] {
    let text = try String(contentsOf: folder.appendingPathComponent("searches"), encoding: .utf8)
    let rows = text.split(separator: "\n").filter { !$0.hasPrefix("#") }.map { $0.split(separator: " ").map(String.init) }
    return rows.compactMap { row in row.last.map { (row[0], $0) } }
  }

  /// The mutants that the TLA+ specification does not model. M26 reorders actions that form one atomic step in the specification, so M26 is
  /// caught by trace validation instead of model checking.
  private static let missing: Set = ["M26"]

  /// The mutants of rules E1 to E6 and E10, which are identified by name rather than by number.
  private static let extensions: Set = [
    "eagerLeaderCountsAnyVote", "decidesWithoutPayload", "rejectionOverstatesCommit", "compactedRejectionMovesProposal",
    "expiredProposalHandedOver", "staleSlotOverwritten", "leaderAppendAcknowledges", "votesCountAsAcknowledgements",
    "directCommitOutOfOrder", "votesCommitWithoutEntry", "releasesWhileClosed", "countsWithLaggingConfiguration", "readsIgnoreRelease",
    "movedEntryRecovered", "movedTwice", "laterLeaderMoves", "handoverFollowsLostIndex", "handoverFollowsNewTerm", "ownSlotUnwritten",
    "proposerCountedTwice",
  ]

  @Test("All but one of the fast track's unsafe mutants have a search that catches them")
  func mutants() throws {
    let unsafe = Mutant.all.filter { ($0.number != nil || Self.extensions.contains($0.name)) && $0.verdict == .unsafe }.map(\.name)
    let broken = try Self.searches().filter { $0.result == "breaks" && !$0.name.hasSuffix("-random") }.map(\.name)
    #expect(Set(broken) == Set(unsafe).subtracting(Self.missing))
  }

  @Test(
    "The model checker exhausts a small search, and finds a mutant's counterexample", .fullRunOnly,
    .enabled(if: isCheckable, "TLC or Java is not here: Specification/check --install fetches TLC"))
  func search() throws {
    let result = try Invocation(program: Self.folder.appendingPathComponent("check").path, arguments: ["one-index", "M12"]).run()
    let text = result.output
    #expect(result.status == 0, "\(text)\(result.errors)")
    #expect(text.contains("holds, exhausted") && text.contains("LogMatching"), "\(text)")
  }
}
