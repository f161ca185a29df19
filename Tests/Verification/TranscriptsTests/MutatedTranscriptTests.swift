import Foundation
import TestSupport
import Testing
import Transcripts

/// Fuzzes the transcript runner: any input must either run to completion or be rejected with a line number, and never trap.
/// `FASTRAFT_SEEDS=100000` sets the number of scripts and saves the latest one as `fastraft-transcript.txt` in the temporary
/// directory, so that a trap can be reproduced.
@Suite("Transcript fuzzing") struct MutatedTranscriptTests {
  private static let wanted = Seeds.requestedCount(formerName: "FASTRAFT_TRANSCRIPTS")
  private static let seedFirst = Seeds.requestedFirst(formerName: "FASTRAFT_TRANSCRIPTS_FIRST") ?? 0

  private static func recorded() throws -> [TranscriptFile] {
    var files: [TranscriptFile] = []
    for path in TranscriptData.files(in: TranscriptData.own) {
      let text = try String(contentsOf: TranscriptData.own.appendingPathComponent(path), encoding: .utf8)
      files.append(try TranscriptFile(parsing: text, name: path))
    }
    return files
  }

  @Test("Mutated transcripts never trap or hang, and their output can be parsed") func mutated() throws {
    var mutator = TranscriptMutator(try Self.recorded())
    let last = FileManager.default.temporaryDirectory.appendingPathComponent("fastraft-transcript.txt")
    var ran = 0
    var rejected = 0
    for seed in Self.seedFirst..<(Self.seedFirst + UInt64(Self.wanted ?? 250)) {
      let script = mutator.script(seed: seed)
      if Self.wanted != nil { try script.write(to: last, atomically: false, encoding: .utf8) }
      do throws(TranscriptError) {
        let report = try TranscriptRunner.run(script, name: "seed \(seed)")
        ran += 1
        let again = try TranscriptFile(parsing: report.rewritten, name: "seed \(seed), rewritten")
        let isSame = zip(again.directives, report.outcomes).allSatisfy { $0.expects($1.actual) }
        #expect(isSame && again.directives.count == report.outcomes.count, "seed \(seed) does not read back")
      } catch {
        rejected += 1
        #expect(error.line >= 1 && !error.expectation.isEmpty, "seed \(seed)")
      }
    }
    // Most scripts are rejected, but some must run to completion or the test proves nothing.
    #expect(ran > 20 && rejected > 20)
  }

  /// Commands with a numeric placeholder `N`, to be run after two nodes have elected a leader.
  private static let templates = [
    "add-nodes N", "add-nodes 1 voters=(1,N) index=5", "add-nodes 1 voters=N index=5", "add-nodes 1 voters=1 learners=N index=5",
    "add-nodes 1 voters=1 index=N", "add-nodes 1 inflight=N", "add-nodes 1 max-committed-size-per-ready=N",
    "add-nodes 1 max-size-per-msg=N",
    "add-nodes 1 max-uncommitted-size=N", "add-nodes 1 fast=true fast-window=N", "add-nodes 1 fast=true fast-decision-ticks=N",
    "add-nodes 1 fast=true fast-retransmit-ticks=N", "campaign N", "compact 1 N", "compact N 3", "deliver-msgs N", "deliver-msgs drop=(N)",
    "deliver-msgs 2 count=N", "deliver-msgs 2 from=(N)", "process-ready N", "process-append-thread N", "process-apply-thread N",
    "propose N x", "propose 1 N", "propose-conf-change N\nv2", "propose-conf-change 1\nvN", "propose-conf-change 1\nlN",
    "propose-conf-change 1\nrN", "propose-conf-change 1 v1=N\nv2", "raft-log N", "status N", "report-unreachable 1 N",
    "report-unreachable N 1", "send-snapshot 1 N", "send-snapshot N 1", "set-randomized-election-timeout 1 timeout=N", "stabilize N",
    "tick-election N", "tick-heartbeat N", "transfer-leadership from=1 to=N", "transfer-leadership from=N to=1", "forget-leader N",
    "crash N", "restart N", "fast-proposals N on", "read-index 1 N", "slots N", "fast-status N",
  ]

  private static let followUp = ["stabilize", "tick-election 1", "tick-election 2", "stabilize", "raft-state", "status 1", "raft-log 1"]

  @Test("Extreme numbers never crash an interaction command", arguments: Sample.take(8, of: templates)) func extreme(template: String)
    throws
  {
    let setup = ["log-level none", "add-nodes 2 voters=(1,2) index=3", "campaign 1", "stabilize", "propose 1 x", "log-level debug"]
    for number in TranscriptMutator.extremes {
      let directives = setup + [template.replacingOccurrences(of: "N", with: number)] + Self.followUp
      let script = directives.map { $0 + "\n----\n" }.joined(separator: "\n")
      do throws(TranscriptError) { _ = try TranscriptRunner.run(script, name: "t") } catch {
        #expect(error.line >= 1)
      }
    }
  }

  @Test(
    "Extreme numbers never crash a quorum or membership command",
    arguments: [
      "committed cfg=(1,N) idx=(N,2)", "committed cfg=(N) idx=(N)", "committed cfg=(1,2) cfgj=(N,2) idx=(1,N,3)", "vote cfg=(N) votes=(N)",
      "simple\nvN", "simple\nv1 lN rN uN", "enter-joint autoleave=N\nv1",
    ])
  func extremeElsewhere(template: String) throws {
    for number in TranscriptMutator.extremes {
      let directive = template.replacingOccurrences(of: "N", with: number)
      let setup = template.contains("cfg") ? "" : "simple\nv1\n----\n\n"
      do throws(TranscriptError) { _ = try TranscriptRunner.run("\(setup)\(directive)\n----\n", name: "t") } catch {
        #expect(error.line >= 1)
      }
    }
  }
}
