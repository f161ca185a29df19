import TestSupport
import Testing
import Traces

@Suite("An independent Raft")
struct PaperRaftTests {
  private static let rules: [PaperRaft.Bug: TraceRule] = [
    .truncatesOnEveryAppend: .truncateOnConflict, .comparesLogsByLength: .upToDateVote, .forgetsVote: .durableVote,
    .commitsOldTermByCount: .commitOwnTerm, .commitsBeyondLastNewEntry: .commitMatchedEntries,
  ]

  /// For a quarter of the seeds, every event is logged. For the rest, the logged events and their order are chosen at random.
  @Test("A correct implementation gets no false positives, whatever its logging style", arguments: 0..<4)
  func correct(part: UInt64) throws {
    var (committing, accused) = (0, 0)
    let seeds = Seeds.range(usual: 1000, sample: 16).filter { $0 / 4 % 4 == part }
    for seed in seeds where accused < 4 {
      let raft = PaperRaft(seed: seed, actionCount: 200)
      let style = seed % 4 == 1 ? PrintStyle() : PrintStyle(seed: seed)
      #expect(!raft.isUnsafe)
      if raft.steps.contains(where: { $0.after.commitIndex > 1 }) { committing += 1 }
      guard let run = try PrintStyle.check(style.files(of: raft).map { $0.map(\.text) }),
        let finding = run.findings.first(where: { $0.certainty != .hint })
      else { continue }
      accused += 1
      Issue.record("seed \(seed), \(style): \(TraceReport.details(of: finding, in: run).prefix(2))")
    }
    #expect(accused > 0 || committing > seeds.count / 3)
  }

  @Test("The report names the rule and the line of a planted bug", arguments: PaperRaft.Bug.allCases)
  func planted(bug: PaperRaft.Bug) throws {
    let wanted = Sample.size(1, full: 25)
    var shown = 0
    for seed: UInt64 in 1...3000 where shown < wanted {
      let raft = PaperRaft(seed: seed, bug: bug, actionCount: 400)
      guard raft.steps.contains(where: \.deviates) else { continue }
      var style = PrintStyle()
      (style.filePerNode, style.printsWholeLog) = (seed % 5 == 0, seed % 7 == 0)
      if seed % 2 == 1 { style.order = .shuffledBeforeOutput }
      let files = style.files(of: raft)
      let run = try #require(try PrintStyle.check(files.map { $0.map(\.text) }))
      guard let finding = run.firstViolation else {
        #expect(!raft.isUnsafe, "seed \(seed) is unsafe, but nothing was found")
        continue
      }
      let (file, line) = run.location(of: finding.step)
      let step = raft.steps[files[try #require(Int(file))][line - 1].step]
      // Comparing logs by length also refuses some votes wrongly.
      let rule = bug == .comparesLogsByLength && finding.rule == .grantVote ? .upToDateVote : finding.rule
      #expect(rule == Self.rules[bug] && step.deviates, "seed \(seed): \(TraceReport.details(of: finding, in: run).prefix(2))")
      shown += 1
    }
    #expect(shown == wanted)
  }

  @Test("Damaged lines cause no false positives")
  func damaged() throws {
    for seed in Seeds.range(usual: 60, sample: 6) {
      var random = SplitMix(seed)
      let lines = PrintStyle().files(of: PaperRaft(seed: seed, actionCount: 200))[0].map { line in
        random.below(40) == 0 ? String(line.text.prefix(24 + random.below(line.text.count - 24))) : line.text
      }
      let run = try #require(try PrintStyle.check([lines]))
      #expect(run.findings.allSatisfy { $0.certainty == .hint }, "seed \(seed): \(run.findings)")
    }
  }

  @Test("A trace that is still being written gets no false positives, wherever it ends")
  func growing() throws {
    for seed in Seeds.range(usual: 4, sample: 1) {
      var style = PrintStyle()
      (style.order, style.printsFieldsSeparately, style.truncatesSeparately) = (.shuffledBeforeOutput, true, true)
      var reader = TraceReader(files: ["live"])
      for line in style.files(of: PaperRaft(seed: seed, actionCount: Sample.size(50, full: 90)))[0] {
        try reader.read(Array((line.text + "\n").utf8))
        #expect(try reader.runs(isComplete: false).flatMap(\.findings).isEmpty)
      }
    }
  }
}
