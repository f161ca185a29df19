import Foundation
import Testing

@Suite("fastraft compare") struct CompareTests {
  private let small = ["compare", "--network", "datacenter", "--loss", "0", "--seeds", "1", "--rounds", "2"]

  @Test("Prints the same table and chart each time") func table() throws {
    let result = try Fastraft.run(small)
    #expect(result.status == 0)
    let title = "one datacenter: milliseconds, median/99th percentile; median delays to the commit and the answer"
    #expect(result.output.hasPrefix(title + "\nproposer"))
    #expect(result.output.contains("  3 4  "))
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
    for mode in ["classic", "fast", "eager", "tuned", "suspended", "recommended"] {
      #expect(rows.allSatisfy { ($0[mode] as? [String: Any])?["committedCount"] as? Int ?? 0 > 0 })
    }
  }

  @Test("--direct adds two modes") func direct() throws {
    let output = try Fastraft.run(small + ["--direct"]).output
    #expect(output.contains(/classic Raft +Fast Raft +direct only +recommended +acks +direct\n/))
  }

  @Test("Four modes are shown, and the gain is divided between the mechanisms", arguments: [[], ["--recommended"]])
  func credit(options: [String]) throws {
    let output = try Fastraft.run(small + options).output
    #expect(output.contains(/classic Raft +Fast Raft +direct only +recommended\n/))
    #expect(output.contains(/One follower at a time.* Direct commits save 2\d%, and the fast track \d\d% more/))
  }

  @Test("A table of round trips gives the best leader and each site's wait") func sites() throws {
    let files = try TemporaryFiles()
    let table = "\u{FEFF}\tOslo\tNew York\tLima\r\nOslo\t\t90\t210\r\nNew York\t\t\t110\r\n"
    try files.write(Array(#require(table.data(using: .utf16LittleEndian))), to: "rtt.txt")
    let arguments = ["--network", "rtt.txt", "--sites", "oslo,new york,lima"]
    let text = try Fastraft.run(["compare"] + arguments, in: files.directory).output
    #expect(text.hasPrefix("The best leader is New York.") && text.contains("save 47% on average: 100 ms instead of 190 ms"))
    #expect(text.contains("\nDirect commits save 47%, and the fast track adds nothing.\n"))
    #expect(text.contains("\nRead the table at line 1, as round trips in milliseconds (it names no unit).\n"))
    #expect(text.contains(/Lima +classic Raft +={20,} +200 ms/))

    let json = try Fastraft.run(["compare", "--json"] + arguments, in: files.directory).output
    let document = try #require(try JSONSerialization.jsonObject(with: Data(json.utf8)) as? [String: Any])
    let waits = (document["sites"] as? [[String: Any]])?.map { ($0["milliseconds"] as? [String: Double])?["direct"] }
    #expect(document["bestLeader"] as? String == "New York" && waits == [90, 90, 110])
    #expect((document["sources"] as? [[String: Any]])?.first?["unit"] as? String == "milliseconds")

    let plain = try Fastraft.run(arguments + ["--plain", "--direct"], in: files.directory)
    #expect(plain.status == 0 && plain.output.contains("1 for, 0 against, 2 needed"))
    let unknown = try Fastraft.run(["--network", "rtt.txt", "--sites", "Olso,New York,Lima"], in: files.directory)
    #expect(unknown.status == 2 && unknown.errors == "fastraft: rtt.txt: unknown site \"Olso\"; did you mean \"Oslo\"?\n")
  }

  @Test("Every proposal commits when only a bare majority is alive") func degraded() throws {
    let result = try Fastraft.run(["compare", "--degraded", "--seeds", "1"])
    #expect(result.status == 0)
    #expect(result.output.split(separator: "\n").count { $0.contains("64/64 64/64 64/64 64/64") } == 3)
  }

  @Test("A sync time gives each write's wait relative to classic Raft, also with nodes down") func sync() throws {
    let text = try Fastraft.run(small + ["--sync", "2"]).output
    #expect(text.hasPrefix("one datacenter, syncs of 2.0 ms: a follower's wait relative to classic Raft, mean and worst\ndown"))

    func worstRatios(sync: String) throws -> [Double] {
      let result = try Fastraft.run(small + ["--sync", sync, "--json"])
      let rows = try #require(try JSONSerialization.jsonObject(with: Data(result.output.utf8)) as? [[String: Any]])
      #expect(result.status == 0 && Set(rows.map { $0["down"] as? Int }) == [0, 1, 2])
      return try rows.map { try #require(($0["recommended"] as? [String: Any])?["worst"] as? Double) }
    }
    #expect(try worstRatios(sync: "0").allSatisfy { $0 < 0.8 })
    #expect(try worstRatios(sync: "2").allSatisfy { $0 > 0.8 })
  }

  @Test("A sync time can be combined with loss, which makes the waits longer") func syncWithLoss() throws {
    let files = try TemporaryFiles()
    try files.write(Array("A B 1ms\nA C 1ms\nB C 1ms\n".utf8), to: "rtt.txt")
    func waits(loss: String) throws -> [Double] {
      let arguments = ["compare", "--network", "rtt.txt", "--sync", "2", "--loss", loss, "--json"]
      let json = try Fastraft.run(arguments, in: files.directory).output
      let rows = try #require(try JSONSerialization.jsonObject(with: Data(json.utf8)) as? [[String: Any]])
      return rows.compactMap { $0["classicMilliseconds"] as? Double }
    }
    let (lossless, lossy) = (try waits(loss: "0"), try waits(loss: "10"))
    #expect(lossless.count == 9 && lossy.count == 9 && zip(lossless, lossy).allSatisfy { $0 < $1 })
  }

  @Test(
    "A bad argument is reported with what was expected",
    arguments: [
      (["--network", "moon"], "--network moon: no such file; expected a file of round trips, or one of datacenter regions far"),
      (["--loss", "1,x"], "--loss 1,x: expected percentages from 0 to 50, such as 0,1,5,10"),
      (["--sites", "a,b,c"], "--sites: expected --network too, with a file of round trips"),
      (["--network", "f.csv", "--sites", "a,b"], "--sites a,b: expected 3 to 9 names, separated by commas"),
      (["--network", "f.csv", "--loss", "5"], "--loss does not apply to a file without --sync; expected --sync 0, or a built-in network"),
      (["--sync", "5000"], "--sync 5000.0: expected milliseconds from 0 to 1000"),
      (["--seeds", "0"], "--seeds 0: expected a number from 1 to 1000"),
    ])
  func badArguments(arguments: [String], error: String) throws {
    let result = try Fastraft.run(["compare"] + arguments)
    #expect(result.errors == "fastraft: \(error)\n")
    #expect(result.status == 64)
  }
}
