import Foundation
import TestSupport
import Testing

@Suite("Searches with checkpoints on disk", .ownThread) struct CheckpointTests {
  private let search = ["explore", "-q", "--user-indexes", "2", "--terms", "2", "--crashes", "0", "--compactions", "0"]

  private func counts(_ output: String) -> Substring? { output.firstMatch(of: /\d+ distinct states, \d+ transitions, depth \d+/)?.output }

  @Test("A resumed search gives the same result as one in memory, and each shard reports the totals", .fullRunOnly) func resumed() throws {
    let files = try TemporaryFiles()
    let kept = search + ["--checkpoints", files.file("work").path]
    #expect(try Fastraft.run(kept + ["--jobs", "2", "--states", "50"]).status == 3)
    let other = try Fastraft.run(kept + ["--jobs", "2", "--classic"])
    #expect(other.status == 2 && other.errors.contains("work/shard-1: belongs to another search"))
    let whole = try #require(counts(Fastraft.run(search).output))
    for more in [["--jobs", "2"], ["--shard", "2/2", "--time", "0"]] {
      let result = try Fastraft.run(kept + more)
      #expect(result.status == 0 && counts(result.output) == whole)
    }
  }

  @Test("Checkpoints from other cluster settings are rejected", arguments: Sample.take(1, of: ["--slow-disks", "--check-quorum"]))
  func otherSettings(option: String) throws {
    let files = try TemporaryFiles()
    let kept = ["explore", "-q", "--nodes", "2", "--ticks", "1", "--steps", "1", "--checkpoints", files.file("work").path]
    #expect(try Fastraft.run(kept + [option]).status == 0)
    #expect(try Fastraft.run(kept).errors.contains("belongs to another search"))
  }

  @Test(
    "Invalid bounds are rejected", arguments: Sample.take(2, of: ["--terms=\(Int.max)", "--steps=-1", "--properties=,", "--shard=1/2"]))
  func refused(option: String) throws { #expect(try Fastraft.run(["explore", option]).status == 64) }

  @Test("A checkpoint directory that contains other files is rejected and not modified") func foreign() throws {
    let files = try TemporaryFiles()
    try files.write("mine", to: "shard-1")
    #expect(try Fastraft.run(search + ["--checkpoints", files.directory.path]).errors.contains("expected a new or empty directory"))
    #expect(try FileManager.default.contentsOfDirectory(atPath: files.directory.path) == ["shard-1"])
  }

  @Test("A counterexample shows where it diverges from the run with all rules on") func contrast() throws {
    let files = try TemporaryFiles()
    let output = try Fastraft.run(search + ["--break", "M9", "--output", files.file("found").path]).output
    #expect(output.contains("Replaying the same steps without the bug causes no violation. The two runs diverge at event"))
    #expect(
      output.contains("Without the bug, the event log shows “S2 rejects ‘2x’: it already has ‘2y’ at index 2, so it votes for ‘2y’"),
      "\(output)")
  }
}
