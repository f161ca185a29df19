import LatencyTables
import Runs
import Simulation
import Testing

@Suite("Tables of round trips") struct RoundTripTableTests {
  private func network(_ text: String, _ sites: String = "a,b,c") throws(RoundTripTable.Problem) -> SiteNetwork {
    try RoundTripTable(text).network(of: RoundTripTable.names(inList: sites)).network
  }

  private static let layouts: [String] = [
    ",A,B,C\nA,0,10.5,20\nB,10.5,0,30\nC,20,30,0",
    "\u{FEFF}Round trips, 2025\r\n\r\nFrom,A,B,C,\r\nA,,10,19,\r\nB,11,,30,\r\nC,21,30,,\r\n,,,,\r\nSource: ping",
    "sep=;\nRTT;;;\n;A;B;C\n;ms;ms;ms\nA;-;10,5;20\nB;;-;30\nC;;;-",
    ",A,B,C\nA,x,\"10,5\",20\nB,0,x,30\nC,0,0,x",
    "A,B,C\nA,,10.5,20\nB,,,30",
    ",A,B,C\nA\nB,10.5\nC,20,30",
    ",A,B\nB,10.5,\nC,20,30",
    ",B,C\nA,10.5,20\nB,,30",
    ",C,A,B\nB,30,10.5,N/A\nA,20,N/A,10.5",
    "#,Area,Site,A,B,C\n1,North,A,,10.5,20\n2,North,B,,,30",
    "RTT (µs)\tA\tB\tC\nA\t\t10500\t20000\nB\t\t\t30 ms",
    "Round trips in seconds\n,A,B,C (ms)\nA,,0.0105,20\nB,,,3.0E+01",
    "To \\ From\tA\tB\tC\nA\t\n1ms\n10.5ms\n20ms\nB\t\n10.5ms\n2ms\n30ms",
    "# Latency\n\n| Source | A | B |\n|---|:-:|--:|\n| **A** | | 10.5 |\n| D | | |\n| `C` | 20 | |\n\nMore, below.\n\n| Source | C |\n|-|-|\n| B | 30 |",
    "   A    B    C\nA       10.5 20\nB  10.5      30\nC  20   30",
    "A B C\nA 10.5 20\nB 30",
    ",a,b,c\nEast (Ash) a,1,10.5,20\nWest (Bay) b,10.5,1,30\nSouth (Cay) c,20,30,1",
    "A A 0ms\nA B 10.5ms\nA C 20ms\nB C 30ms\nC D oops",
    "# measured today\nA -> B 10,5 ms\n\"A\" C 0.02 s # slow\nC\tB   30",
    "day,from,to,min,avg_us\nMonday,A,B,1,10500\nMonday,A,D,,\nMonday,A,C,1,20000\nMonday,B,C,1,30000",
    "from,to,rtt (s)\nD,E,n/a\nA,B,0.0105\nA,C,0.02\nB,C,0.03",
    "A;B;10,500\nA;C;20,000\nB;C;30,000",
  ]

  @Test("Every layout gives the same network", arguments: layouts) func layout(text: String) throws {
    #expect(try network(text).microseconds == [[0, 5250, 10_000], [5250, 0, 15_000], [10_000, 15_000, 0]])
  }

  private static let problems: [(String, String)] = [
    ("", "f: no round trips found"),
    ("0,1,2\n1,0,3\n2,3,0", "f: no round trips found"),
    ("A B 1\nA C 2", #"f:1: the table only goes from "A" to "B", "C""#),
    ("A B 1\nA C 2\nC D 3", #"f: no round trip between "B" and "C""#),
    (",A,B,C\nA,,1,2\nB,1,,0\nC,2,,", #"f:3: no round trip between "B" and "C" in either direction (0 counts as missing)"#),
    ("A B 1\nA D 2\nB D 3", #"f: unknown site "c"; the table has "A", "B", "D""#),
    ("A B 1\nA C 2O\nB C 3", #"f:2: the round trip from "A" to "C" is "2O"; expected milliseconds"#),
    (",A,B,C\nA,,oops,2\nB,1,,3", #"f:2: the round trip from "A" to "B" is "oops""#),
    ("A B -1\nA C 2\nB C 3", #"f:1: the round trip from "A" to "B" is "-1"; expected 0.002 to"#),
    ("A B 1e999\nA C 2\nB C 3", #"f:1: the round trip from "A" to "B" is "1e999""#),
    ("A;B;1,204\nA;C;2\nB;C;3", #"f:1: the round trip from "A" to "B" is "1,204"; its comma"#),
    ("A,B,1,5\nA,C,2\nB,C,3", #"f:1: the round trip from "A" to "B" has 2 numbers"#),
    (",A,B,C\nA,0,1,2\nB,1,3\nC,2,3,0", #"f:3: the row of "B" has 2 values, but line 1 names 3 columns"#),
    (",A,B,C\nA,0,1,5,2\nB,1,0,3\nC,2,3,0", #"f:2: the row of "A" has 4 values"#),
    (",A,B,C\nA,50,60,\nB,70,,5", #"f:2: the round trip from "A" to "A" is "50"; check that the row lines up"#),
    ("A (one),B,1\nA (two),C,2\nB,C,3", #"f: "a" fits several sites"#),
  ]

  @Test("A problem is reported with its line and cause", arguments: problems) func problem(text: String, expected: String) {
    let problem = #expect(throws: RoundTripTable.Problem.self) { try network(text) }
    #expect(problem?.text(in: "f").hasPrefix(expected) == true, "\(problem?.text(in: "f") ?? "")")
  }

  @Test("The first of two tables counts, with a warning") func repeatedTable() throws {
    let found = try RoundTripTable(",A,B,C\nA,,2,4\nB,,,6\nTotal,0,2,10\n,A,B,C\nA,,8,4\nB,,,6").network(of: nil)
    #expect(found.network.microseconds[0] == [0, 1000, 2000])
    #expect(found.warnings.map(\.line) == [6])
  }

  @Test("Names keep their spelling, also in a share token") func names() throws {
    let text = ",East US 2,\"Washington, \"\"DC\"\"\",SA (São Paulo) sa-east-1\nEast US 2,,4,120\n\"Washington, \"\"DC\"\"\",,,118.5"
    var settings = ClusterSettings()
    try network(text, "eastus2, \"washington, \"\"dc\"\"\", SÃO PAULO").apply(to: &settings, leader: 1)
    #expect(settings.siteNames == ["Washington, \"DC\"", "East US 2", "São Paulo"] && settings.latencyMatrix[0] == [0, 2000, 59_250])
    #expect(try ShareToken.open(ShareToken(Run(settings: settings)).text).run.settings == settings)
  }

  @Test("A cluster line must describe every node", arguments: ["sites=a,b,c", "sites=\"a\"", "round-trips=1,2", "round-trips=1"])
  func clusterLine(setting: String) {
    #expect(throws: CommandSyntaxError.self) { try ScenarioSettings.parse("cluster nodes=3 \(setting)", rules: .current) }
  }
}
