import Foundation
import Testing

@Suite("fastraft compare") struct CompareTests {
  private let small = ["compare", "--network", "datacenter", "--loss", "0", "--seeds", "1", "--rounds", "2"]

  @Test("Prints the same table and chart each time") func table() throws {
    let result = try Fastraft.run(small)
    #expect(result.status == 0)
    #expect(result.output.hasPrefix("one datacenter: milliseconds and message delays, median/99th percentile\nproposer"))
    #expect(result.output.contains("median time until the proposer learns of the commit:\nfollower 0%"))
    let followers = result.output.split(separator: "\n").filter { $0.hasPrefix("0% ") }.map { $0.split(separator: " ")[1] }
    #expect(followers == ["S2", "S3", "S4", "S5", "mean"])
    #expect(try Fastraft.run(small).output == result.output)
  }

  @Test("Prints JSON with one row per condition") func json() throws {
    let result = try Fastraft.run(small + ["--json"])
    #expect(result.status == 0)
    let rows = try #require(try JSONSerialization.jsonObject(with: Data(result.output.utf8)) as? [[String: Any]])
    #expect(rows.compactMap { $0["proposers"] as? String } == ["follower", "leader", "contended", "S2", "S3", "S4", "S5", "busy"])
    let worst = try #require((rows.last?["tuned"] as? [String: Any])?["worstProposer"] as? [String: Any])
    #expect((1.2...2.5).contains(worst["ratio"] as? Double ?? 0))
    for mode in ["classic", "fast", "eager", "tuned"] {
      #expect(rows.allSatisfy { ($0[mode] as? [String: Any])?["committedCount"] as? Int ?? 0 > 0 })
    }
  }

  @Test("Every proposal commits when only a bare majority is alive") func degraded() throws {
    let result = try Fastraft.run(["compare", "--degraded", "--seeds", "1"])
    #expect(result.status == 0)
    #expect(result.output.split(separator: "\n").count { $0.contains("64/64 64/64 64/64 64/64") } == 3)
  }

  @Test(
    "A bad argument is reported with what was expected",
    arguments: [
      (["--network", "moon"], "--network moon: expected one of datacenter regions far"),
      (["--loss", "1,x"], "--loss 1,x: expected percentages from 0 to 50, such as 0,1,5,10"),
      (["--seeds", "0"], "--seeds 0: expected a number from 1 to 1000"),
    ])
  func badArguments(arguments: [String], error: String) throws {
    let result = try Fastraft.run(["compare"] + arguments)
    #expect(result.errors == "fastraft: \(error)\n")
    #expect(result.status == 64)
  }
}
