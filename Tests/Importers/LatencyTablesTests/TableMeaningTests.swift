import LatencyTables
import Testing

@Suite("What a table's numbers mean") struct TableMeaningTests {
  private func reading(_ text: String, sites: [String]? = nil) throws(RoundTripTable.Problem) -> TableReading {
    try RoundTripTable(bytes: Array(text.utf8), sites: sites).network(of: sites)
  }

  /// Aster–Birch, Aster–Cedar and Birch–Cedar, in milliseconds.
  private func roundTrips(_ reading: TableReading) -> [Double] {
    let oneWay = reading.network.microseconds
    return [oneWay[0][1], oneWay[0][2], oneWay[1][2]].map { Double($0) / 500 }
  }

  /// Writes a line for each pair. `$F` and `$T` are the sites, `$V` is the round trip, `$H` half of it and `$U` its microseconds.
  private static func pairs(_ line: String, separator: String = "\n") -> String {
    let lines = [("Aster", "Birch", 40), ("Aster", "Cedar", 120), ("Birch", "Cedar", 90)].map { from, to, value in
      let fields = [("$F", from), ("$T", to), ("$V", "\(value)"), ("$H", "\(value / 2)"), ("$U", "\(value * 1000)")]
      return fields.reduce(line) { $0.replacing($1.0, with: $1.1) }
    }
    return lines.joined(separator: separator)
  }

  private static func matrix(_ corner: String = "", scale: Double = 1) -> String {
    "\(corner),Aster,Birch,Cedar\nAster,,\(40 * scale),\(120 * scale)\nBirch,,,\(90 * scale)\n"
  }

  private static let columns: [String] = [
    "from,to,avg_jitter_ms,latency_ms\n" + pairs("$F,$T,3,$V"),
    "src,dst,mean_throughput_mbps,loss_avg,delay\n" + pairs("$F,$T,940,0.1,$V"),
    "from,to,avgjitter,avglatency\n" + pairs("$F,$T,3,$V"), "from,to,avg,ms\n" + pairs("$F,$T,940 Mbps,$V"),
    "from,to,jitter_us,latency\n" + pairs("$F,$T,300,$V"),
    "from,to,rtt_min,rtt_avg,rtt_max,rtt_stddev,ping_count\n" + pairs("$F,$T,30,$V,200,2,10"),
    "from,to,tcp_rtt_mean,tcp_rtt_median,max_ms\n" + pairs("$F,$T,50,$V,200"),
    "from,to,p99,p50,p25\n" + pairs("$F,$T,300,$V,20"),
    "from,to,one_way_ms,rtt_ms\n" + pairs("$F,$T,7,$V"),
    "from,to,RTT,,Jitter,\n,,avg,max,avg,max\n" + pairs("$F,$T,$V,200,3,9"),
    "from,to,jitter,latency\n,,ms,us\n" + pairs("$F,$T,3,$U"),
    "from,to,metric,value,unit\n" + pairs("$F,$T,jitter,3,ms\n$F,$T,latency,$U,us\n$F,$T,loss,1,%"),
    "from,to,percentile,latency\n" + pairs("$F,$T,50,$V\n$F,$T,99,170"),
    "from,to,ping_interval_ms,time_ms\n" + pairs("$F,$T,200,$V"), "from,to,SLA latency,latency\n" + pairs("$F,$T,150,$V"),
    "From,To,RTT\nAster,Birch,40\n,Cedar,120\nBirch,Cedar,90",
    "from,to,Ping #,Time (ms)\n" + pairs("$F,$T,1,$V"), "from,to,latency_change_ms,current_ms\n" + pairs("$F,$T,2,$V"),
    "from_zone,from,to_zone,to,rtt\nEU,Aster,US,Birch,40\nEU,Aster,US,Cedar,120\nUS,Birch,US,Cedar,90",
    "from,to,ping_no,time_ms\n" + pairs("$F,$T,1,$V"), "from,to,rtt_no_vpn,score\n" + pairs("$F,$T,$V,3"),
    "from,to,country,rtt\n" + pairs("$F,$T,us,$V"),
    "date,sending_region,receiving_region,milliseconds\n" + pairs("2026-01-02,$F,$T,$V"),
    "timestamp,src_ip,src_site,dst_ip,dst_site,time\n" + pairs("1767312000,10.0.0.1,$F,10.0.0.2,$T,$V"),
    "Datum;Von;Nach;Laufzeit\n" + pairs("2. Januar;$F;$T;$V"),
    pairs("2026-01-02 10:00,$F,$T,$V"),
    "time,from,to,rtt\n" + pairs("10:00,$F,$T,$V\n10:01,$F,$T,timeout\n10:02,$F,$T,$V\n10:03,$F,$T,900\n10:04,$F,$T,$V"),
    "metric,site,Aster,Birch,Cedar\njitter,Aster,,3,3\nrtt,Aster,,40,120\njitter,Birch,,,3\nrtt,Birch,,,90",
  ]

  private static let units: [String] = [
    "from,to,latencyMicros\n" + pairs("$F,$T,$U"), "from,to,avgRttUs\n" + pairs("$F,$T,$U"), "FROM,TO,RTT_US\n" + pairs("$F,$T,$U"),
    "from,to,p50Us\n" + pairs("$F,$T,$U"), "from,to,RTTNanos\n" + pairs("$F,$T,$U000"),
    "# Latency of region(s)\n\n" + matrix(), "Latency in the US\n" + matrix(), "Measured every 10 seconds, by us\n" + matrix(),
    "Latency between t3.micro hosts\n" + matrix(), matrix("RTT(s)", scale: 0.001),
    "Latency (µs)\nMeasured in May\n\n" + matrix(scale: 1000), matrix(scale: 1000) + "All values are in microseconds.",
    matrix("One-way delay (ms)", scale: 0.5), "One-way delays in 2025\n" + pairs("$F $T $H"), "from,to,oneWayMs\n" + pairs("$F,$T,$H"),
    "One-way latency (half of the RTT)\n" + matrix(scale: 0.5), "Round trips (not one-way)\n" + matrix(),
    "Bandwidth (Mbit/s)\n" + matrix(scale: 7) + "\nLatency\n" + matrix(), matrix("Throughput", scale: 7) + "\n" + matrix(),
    matrix(scale: 7) + "\nTable 1: Bandwidth\n\n" + matrix() + "\nTable 2: Latency", "Latency each way,2025\n" + matrix(scale: 0.5),
    "Latency in us between sites\n" + matrix(scale: 1000), "RTT in micro-seconds\n" + matrix(scale: 1000),
    "from,to,RTT (mSec)\n" + pairs("$F,$T,$V"), "from,to,AvgLatencyUSec\n" + pairs("$F,$T,$U"), matrix("RTT [uS]", scale: 1000),
    "from,to,RTTus\n" + pairs("$F,$T,$U"), "from,to,latencyus\n" + pairs("$F,$T,$U"), "from,to,RTTs\n" + pairs("$F,$T,$V"),
    "All values are round trips, not one-way delays.\n" + matrix(),
    pairs("$F -> $T: $H ms each way"),
    "# Bandwidth\nThe hosts are those of the latency test.\n" + matrix(scale: 7) + "\n# Ping\n" + matrix(),
    "Ping success rate\n" + matrix(scale: 0.8) + "\nAverage (ms)\n" + matrix(),
    "Durchsatz\n" + matrix(scale: 7) + "\nRTT\n" + matrix(), "p99 latency\n" + matrix(scale: 3) + "\nMedian latency\n" + matrix(),
    "# Bandwidth\n" + pairs("$F $T 940") + "\n# Latency\n" + pairs("$F $T $V"),
    "# Latency\n" + pairs("$F $T $V") + "\n# Jitter\n" + pairs("$F $T 3"),
  ]

  private static let forms: [String] = [
    pairs("$F -> $T: $V ms"), pairs("- $F ↔ $T = $V"), pairs("$F to $T: $Vms"), pairs("$F->$T $V"), pairs("$F – $T: $V ± 2 ms"),
    pairs("$F $T $V ± 2"), pairs("$F,$T,$V*"), pairs("$F,$T,$V ms (+/- 500 us)"), "| Link | RTT |\n|-|-|\n" + pairs("| $F → $T | $V ms |"),
    pairs("$F -> $T: jitter 3 ms\n$F -> $T: rtt $V ms"),
    "+--+--+--+\n| from | to | rtt |\n+--+--+--+\n" + pairs("| $F | $T | $V |\n+--+--+--+"),
    "┏━┳━┳━┓\n┃ From ┃ To ┃ RTT (µs) ┃\n┡━╇━╇━┩\n│ Aster │ Dale │ n/a │\n├─┼─┼─┤\n" + pairs("│ $F │ $T │ $U │\n├─┼─┼─┤"),
    "       | Aster | Birch | Cedar\n-------+-------+---\n Aster |       | 40 | 120\n Birch |       |    | 90\n(2 rows)",
    "       Aster  Birch  Cedar\nAster      0           120\nBirch     40      0\nCedar            90      0",
    "    from     to  jitter  rtt\n0  Aster  Birch       3   40\n1  Aster  Cedar          120\n2  Birch  Cedar       3   90",
    "From  To    Jitter Latency\n----  --    ------ -------\nAster Birch      3      40\nAster Cedar      3     120\nBirch Cedar      3      90",
    pairs("\u{1B}[32m$F\u{1B}[0m $T $V"), "Aster,Birch,40\nÁSTER,Cedar,120\nbirch.,Ce-dar,90",
  ]

  private static let documents: [String] = [
    #"{"data": {"Aster": {"Birch": 40, "Cedar": 120}, "Birch": {"Aster": 40, "Cedar": 90}}}"#,
    #"{"meta": {"unit": "us", "count": 9}, "Aster": {"Birch": 40000, "Cedar": "120000"}, "Birch": {"Cedar": 9e4, "Aster": null},}"#,
    #"{"Aster": {"Birch": [39, 40, 41], "Cedar": [120]}, "Birch": {"Cedar": [89, 91]}}"#,
    #"{"Aster": {"Birch": {"jitter": 3, "avg": 40}, "Cedar": {"max": 200, "avg": 120}}, "Birch": {"Cedar": {"avg": 90, "n": 5}}}"#,
    #"{"bandwidth": {"Aster": {"Birch": 9, "Cedar": 9}, "Birch": {"Cedar": 9}}, "x": {"Aster": {"Birch": 40, "Cedar": 120}, "Birch": {"Cedar": 90}}}"#,
    "[" + pairs(#"{"ts": 1767312000, "from": "$F", "to": "$T", "lossPercent": 1, "rttMicros": $U}"#, separator: ",") + "]",
    pairs(#"{"source": {"name": "$F", "lat": 51}, "target": {"name": "$T", "lat": 7}, "stats": {"min": 1, "median": $V}}"#),
    #"[{"site": "Aster", "pings": {"Birch": 40, "Cedar": 120}}, {"site": "Birch", "pings": {"Cedar": 90}}]"#,
    #"{"sites": ["Aster", "Birch", "Cedar"], "one_way_ms": [[0, 20, 60], [20, 0, 45], [60, 45, 0]]}"#,
    #"[["from", "to", "rtt"], ["Aster", "Birch", 40], ["Aster", "Cedar", 120], ["Birch", "Cedar", 90]]"#,
    #"{"src": ["Aster", "Aster", "Birch"], "dst": ["Birch", "Cedar", "Cedar"], "rtt": [40, 120, 90]}"#,
    "// From Python\n{" + pairs("'$F->$T': $V", separator: ",") + "}",
  ]

  private static let statedUnits: [String] = [
    #""meta": {"units": {"latency": "us", "bandwidth": "Mbps"}}"#, #""units": {"latency": "us", "bandwidth": "Mbps"}"#,
    #""units": {"latency": "us", "timeout": "s"}"#, #""meta": {"latency": {"unit": "us"}, "jitter": {"unit": "ms"}}"#,
    #""config": {"unit": "us", "count": 10}"#, #""latency_unit": "us", "warmup_unit": "s""#, #""timeUnit": "us", "warmupUnit": "s""#,
    #""columns": [{"name": "latency", "unit": "us"}, {"name": "interval", "unit": "s"}]"#,
    #""unit": "us", "jitter": {"unit": "ns", "Aster": {"Birch": 3}}"#,
  ].map { #"{"latency": {"Aster": {"Birch": 40000, "Cedar": 120000}, "Birch": {"Cedar": 90000}}, \#($0)}"# }

  @Test("The round trips are found, without a warning", arguments: columns + units + forms + documents + statedUnits)
  func read(text: String) throws {
    let found = try reading(text)
    #expect(found.network.names == ["Aster", "Birch", "Cedar"])
    #expect(roundTrips(found) == [40, 120, 90])
    #expect(found.warnings == [])
  }

  private static let sparseMatrices: [String] = [
    "      Aster Birch\nBirch 40\nCedar 120   90", "Aster Birch Cedar\nBirch 40\nCedar 120 90", "Aster,Birch\nBirch,40,\nCedar,120,90",
    "Site,Aster,Birch,Cedar\nAster,0\nBirch,40,0\nCedar,120,90,0", "From,Aster,Birch,Cedar\nAster,1\nBirch,40,2\nCedar,120,90,1",
    "Aster,Birch,Cedar\n0,40,120\n40,0,90\n120,90,0", "RTT\n\nAster Birch Cedar\n- 40 120\n40 - 90\n120 90 -",
  ]

  @Test("A matrix keeps the sites that only its header names", arguments: sparseMatrices) func headerSites(text: String) throws {
    #expect(try reading(text).network.names.sorted() == ["Aster", "Birch", "Cedar"])
    #expect(try roundTrips(reading(text, sites: ["Aster", "Birch", "Cedar"])) == [40, 120, 90])
  }

  private static let refusals: [(String, String)] = [
    (
      "| From | To | Distance (km) | Theoretical RTT (ms) | Measured (ms) |\n|--|--|--|--|--|\n" + pairs("| $F | $T | 3500 | $H | $V |"),
      #"any of "Theoretical RTT (ms)", "Measured (ms)"; remove all but one"#
    ),
    ("from,to,Theoretical RTT,Measured\n" + pairs("$F,$T,$H,$V"), #"any of "Theoretical RTT", "Measured""#),
    ("from,to,Ideal RTT,Measured (ms)\n" + pairs("$F,$T,$H,$V"), #"any of "Ideal RTT", "Measured (ms)""#),
    ("from,to,fibre_rtt,real_ping\n" + pairs("$F,$T,$H,$V"), #"any of "fibre_rtt", "real_ping""#),
    ("Dale Aster Birch Cedar\nAster 1\nBirch 40 2\nCedar 120 90 3", #""Dale" on line 1 may be a site or a title"#),
    ("Aster,Birch,Cedar\n41,40,120\n40,42,90\n120,90,43", "do not name their sites"),
    (
      """
      {"Aster": {
        "Birch": {"kind": "normal", "fit": "(40.0, 0.5)"},
        "Cedar": {"kind": "normal", "fit": "(120.0, 0.5)"}}}
      """, "f:1: this JSON has no numeric round trips"
    ),
    ("from,to,tcp_rtt,udp_rtt\n" + pairs("$F,$T,$V,50"), #"any of "tcp_rtt", "udp_rtt"; remove all but one"#),
    ("from,to,rtt,rtt\n" + pairs("$F,$T,$V,50"), #"any of "rtt", "rtt #4""#),
    (pairs("- $F - $T:  39, $V [Avg: 40 ms]"), "is not one number"), (pairs("$F,$T,$V (3)"), #"f:1: "40 (3)" is not one number"#),
    ("from,to,min,max\n" + pairs("$F,$T,$V,200"), #"any of "min", "max""#),
    ("from,to,jitter\n" + pairs("$F,$T,3"), #"the column "jitter" of the table at line 1 holds something else"#),
    (#"{"bandwidth_unit": "Mbps", "Aster": {"Birch": 940, "Cedar": 120}, "Birch": {"Cedar": 90}}"#, "holds something else"),
    ("from,to,score,rtt\n" + pairs("$F,$T,3,"), "no round trips found"),
    ("Bandwidth\n" + matrix(), #"the table "Bandwidth" at line 2 holds something else"#),
    ("Durchsatz\n" + matrix(scale: 7) + "\nLaufzeit\n" + matrix(), #"or in the table "Laufzeit" at line 7; remove one"#),
    ("from,to,Target latency (ms),Measured (ms)\n" + pairs("$F,$T,150,$V"), #"any of "Target latency (ms)", "Measured (ms)""#),
    ("Delay in each direction\n" + matrix(), "may hold round trips or one-way delays"),
    (pairs("src=$F dst=$T rtt=$Vms"), "cannot read lines of key=value pairs"),
    ("Divide by two for one-way delays\n" + matrix(), "may hold round trips or one-way delays"),
    (matrix(scale: 50), "every round trip takes over a second; name the unit"),
    ("RTT and bandwidth\n" + matrix() + "Cedar,900,900,", "the title names two quantities"),
    ("Region,Latency\nAster,40\nBirch,120\nCedar,90", "every two sites need a round trip"),
    ("0 40 120\n40 0 90\n120 90 0", "do not name their sites"),
    ("{\"Aster\": {\"Birch\": 40\n\"Cedar\": 120}}", "f:2: not valid JSON; expected a comma or }"),
    ("Aster & Birch & 40 \\\\\nAster & Cedar & 120 \\\\", "cannot read LaTeX; expected a matrix in CSV"),
    ("<table>\n<tr><td>Aster</td><td>Birch</td><td>40</td></tr>", "cannot read HTML"),
    ("Aster:\n  Birch: 40\n  Cedar: 120\nBirch:\n  Cedar: 90", "cannot read YAML"),
    ("PK\u{3}\u{4}", "cannot read a workbook"),
  ]

  @Test("A refusal names its reason", arguments: refusals) func refuse(text: String, reason: String) throws {
    let problem = try #require(throws: RoundTripTable.Problem.self) { try reading(text) }
    #expect(problem.text(in: "f").contains(reason))
  }

  private static let doubts: [(String, String)] = [
    (matrix(scale: 0.001), "they may be seconds"), (pairs("$F $T $V\n$F $T 940"), "samples differ widely"),
    (pairs("$F $T $V\n$T $F 940"), "for the way back"),
  ]

  @Test("A doubtful reading has a warning", arguments: doubts) func warn(text: String, reason: String) throws {
    #expect(try reading(text).warnings.first?.message.contains(reason) == true)
  }

  @Test("The summary names the table, the column and the unit") func summary() throws {
    let samples = "# May\nfrom,to,jitter,oneWayMs\n" + Self.pairs("$F,$T,3,$H\n$F,$T,3,$H")
    let expected = #"Read the column "oneWayMs" of the table "May" at line 2, as one-way delays in milliseconds, doubled. "#
    #expect(try reading(samples).summary == expected + "Each is the median of up to 2 samples.")
    #expect(try reading(Self.matrix()).summary == "Read the table at line 1, as round trips in milliseconds (it names no unit).")
  }

  @Test("Windows-1252 is refused, and sites are found without their accents") func accents() throws {
    let text = ",Åster,Birch,Cédar\nÅster,0,40,120\nBirch,40,0,90"
    let problem = #expect(throws: RoundTripTable.Problem.self) { try RoundTripTable(bytes: text.unicodeScalars.map { UInt8($0.value) }) }
    #expect(problem?.text(in: "f") == "f:1: not valid UTF-8; save the file as UTF-8")
    let found = try RoundTripTable(bytes: Array(text.utf8)).network(of: ["aster", "birch", "cedar"])
    #expect(found.network.names == ["Åster", "Birch", "Cédar"])
    #expect(roundTrips(found) == [40, 120, 90])
  }

  @Test(
    "Sites that differ only in punctuation stay apart", arguments: [["us-east-1", "us-east1", "x1"], ["10.1.11.1", "10.11.1.1", "b"]])
  func similarNames(names: [String]) throws {
    let text = zip(["Aster", "Birch", "Cedar"], names).reduce(Self.pairs("$F $T $V")) { $0.replacing($1.0, with: $1.1) }
    #expect(try roundTrips(reading(text, sites: names)) == [40, 120, 90])
  }

  @Test("The chosen sites decide between columns of names") func regionsOrHosts() throws {
    let text = "src_host,src_region,dst_host,dst_region,rtt\n" + Self.pairs("$F-1,$F,$T-1,$T,$V")
    #expect(try reading(text, sites: ["Aster", "Birch", "Cedar"]).network.names == ["Aster", "Birch", "Cedar"])
    #expect(try reading(text).network.names == ["Aster-1", "Birch-1", "Cedar-1"])
  }
}
