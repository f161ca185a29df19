import Foundation
import TestSupport
import Testing

@Suite("fastraft explore --scenario continues from the end of a scenario", .ownThread)
struct ExploreFromTests {
  private static let twoFastCommits = """
    # All but S1 hold x at 2, and two of them at 3: both are committed fast.
    cluster nodes=4 seed=1 fast learners=2 message=0 break=M16
    campaign 1
    settle
    propose 5 2y
    propose 5 3y
    propose 6 2x
    propose 6 3x
    deliver 6>2 MsgFastProp 2
    deliver 6>3 MsgFastProp 2
    deliver 6>4 MsgFastProp 2
    deliver 6>2 MsgFastProp 3
    deliver 6>3 MsgFastProp 3
    deliver 5>4 MsgFastProp 3
    deliver all MsgFastVote
    expect committed 3 3x fast
    campaign 2
    deliver 2>4 MsgVote
    deliver 2>3 MsgVote

    """.withCurrentRules

  private static let bounds = ["--log", "4", "--terms", "3", "--crashes", "0", "--compactions", "1", "--quiet"]

  @Test("A counterexample is saved as a scenario that includes the prefix")
  func found() throws {
    let files = try TemporaryFiles()
    try files.write(Self.twoFastCommits + "compact 1\n", to: "start.fastraft")
    let start = files.file("start.fastraft").path
    let found = files.file("found.fastraft").path
    let result = try Fastraft.run(["explore", "--scenario", start, "--output", found] + Self.bounds)
    #expect(result.errors == "")
    #expect(result.status == 1)
    let head = "from the end of \(start), after 10 macro steps\nnodes 4, user indexes ≤ 3, log ≤ 4,"
    #expect(result.output.hasPrefix(head), "\(result.output)")
    #expect(result.output.contains("\nVIOLATION after 16 steps: leader-completeness: "), "\(result.output)")
    let text = try String(contentsOf: files.file("found.fastraft"), encoding: .utf8)
    #expect(text.contains("\ncompact 1\n") && text.contains("MsgFastProp 3") && text.contains(" break=M16"), "\(text)")
    let replayed = try Fastraft.run(["run", "--quiet", found])
    #expect(replayed.errors == "")
    #expect(replayed.status == 0)
    // With the safety rule re-enabled, the violation that the scenario expects does not occur, so the run fails.
    try files.write(text.replacingOccurrences(of: " break=M16", with: ""), to: "kept.fastraft")
    #expect(try Fastraft.run(["run", "--quiet", files.file("kept.fastraft").path]).status != 0)
  }

  @Test("A search ends at once if the scenario already reaches its bounds; built-in scenarios work by name")
  func exhausted() throws {
    let files = try TemporaryFiles()
    try files.write("cluster nodes=2 fast\ncampaign 1\nsettle\npropose 2 x\nsettle\n".withCurrentRules, to: "start")
    let limits = ["--user-indexes", "2", "--terms", "1", "--quiet"]
    let result = try Fastraft.run(["explore", "--scenario", files.file("start").path] + limits)
    #expect(result.errors == "")
    #expect(result.output.hasSuffix("exhausted: no violation\n"), "\(result.output)")
    #expect(result.status == 0)
    let broken = try Fastraft.run(["explore", "--scenario", "break-m16", "--compactions", "1", "--quiet"])
    #expect(broken.output.contains("\nVIOLATION after "), "\(broken.output) \(broken.errors)")
    #expect(broken.status == 1)
  }

  @Test(
    "An unsupported scenario is rejected with its line",
    arguments: Sample.take(
      2,
      of: [
        ("# A title\ncluster nodes=3 classic\ncampaign 1\n", ":2: the cluster uses classic Raft; expected the fast track"),
        ("cluster nodes=3 fast prevote\ncampaign 1\nsettle\n", ":1: the cluster uses pre-vote; expected one without it"),
        ("cluster nodes=3 fast\ncampaign 2\nsettle\n", ":2: S2 campaigns in term 1; expected S1"),
        ("cluster nodes=3 fast\ncampaign 1\nsettle\ntransfer 2\n", ":4: a search cannot model this command; expected proposals,"),
        (
          "cluster nodes=3 fast\ncampaign 1\nsettle\npropose 2 x\ndeliver all MsgFastProp\ndrop all MsgFastVote\n",
          ":6: a vote or an acknowledgement is lost"
        ),
        ("cluster nodes=3 fast\ncampaign 1\n", ":2: at the end S1 is a candidate in term 1,"),
        (
          "cluster nodes=3 fast\ncampaign 1\nsettle\ncampaign 2\nsettle\ncampaign 3\nsettle\ncampaign 1\n", "expected --terms of at least 4"
        ),
        ("cluster nodes=3 fast\ncampaign 1\nsettle\nexpect leader 3\n", ":4: expected leader 3, but "),
        ("cluster nodes=3 fast\nmarch\n", ":2: "),
      ]))
  func refused(text: String, problem: String) throws {
    let files = try TemporaryFiles()
    try files.write(text.withCurrentRules, to: "start")
    let result = try Fastraft.run(["explore", "--quiet", "--scenario", files.file("start").path])
    #expect(result.output == "")
    #expect(result.errors.hasPrefix("fastraft: \(files.file("start").path):") && result.errors.contains(problem), "\(result.errors)")
    #expect(result.errors.split(separator: "\n").count == 1)
    #expect(result.status == 2)
  }

  @Test(
    "A scenario may have the faults that the screen stages",
    arguments: [
      "block 1>2 MsgApp", "loss 1>2 50\nslow 3\nclock 2 200", "crash 1", "propose 2 x\ncut 2>1", "propose 2 x\nblock 2>1 MsgFastVote",
    ])
  func faults(lines: String) throws {
    let files = try TemporaryFiles()
    let cluster = "cluster nodes=3 fast share-commit avoid-membership-stalls keep-timer drop-when-down break=M2"
    try files.write("\(cluster)\ncampaign 1\nsettle\n\(lines)\n".withCurrentRules, to: "start")
    let result = try Fastraft.run([
      "explore", "--quiet", "--user-indexes", "3", "--compactions", "0", "--scenario", files.file("start").path,
    ])
    #expect(result.errors == "")
    #expect(result.output.contains("\nVIOLATION after "), "\(result.output)")
  }

  @Test("--states stops a search early, with the status for an incomplete search")
  func states() throws {
    let result = try Fastraft.run(["explore", "--states", "100", "--quiet"])
    let line = result.output.split(separator: "\n").first { $0.contains(" distinct states, ") }
    let count = try #require(line?.split(separator: " ").first.flatMap { Int($0) })
    #expect((100..<200).contains(count), "\(result.output)")
    #expect(result.output.hasSuffix("not exhausted: no violation so far\n"))
    #expect(result.status == 3)
  }

  @Test("A scenario that violates a property by itself is reported with its line")
  func brokenAlready() throws {
    let result = try Fastraft.run(["explore", "--quiet", "--scenario", "break-m23"])
    #expect(result.errors == "")
    #expect(
      result.output.hasPrefix("VIOLATION by the scenario itself, before any search: break-m23:27: linearizable (R15, R16): S3 returns"),
      "\(result.output)")
    #expect(result.output.split(separator: "\n").count == 1)
    #expect(result.status == 1)
  }

  @Test("A mutant that the search cannot expose is rejected, naming the scenario that shows it")
  func missingSearchFeature() throws {
    let result = try Fastraft.run(["explore", "--break", "M23"])
    #expect(result.errors.contains("--break M23: it needs reads, which this search does not include"), "\(result.errors)")
    #expect(result.errors.contains("fastraft run break-m23"))
    #expect(result.status == 64)
  }

  @Test("--scenario conflicts with another node count and with searches that choose their own start")
  func arguments() throws {
    let nodes = try Fastraft.run(["explore", "--scenario", "break-m16", "--nodes", "3"])
    #expect(nodes.errors == "fastraft: --nodes 3: expected 4, as break-m16 has, or no --nodes with --scenario\n")
    #expect(nodes.status == 64)
    #expect(try Fastraft.run(["explore", "--scenario", "break-m16", "--each-mutant"]).status == 64)
  }
}
