/// Prints an entry's cost behind each slow part, with few and with many entries in flight. The two should be alike.
func printLagTable(scale: Int) throws {
  let few: Int = 64
  let many: Int = 2_048
  let entries: Int = many * max(16 * scale / 100, 2)
  func nanoseconds(_ lag: Lag, inFlight: Int, isFast: Bool) throws -> Double {
    var driver = try LagDriver(lag: lag, inFlight: inFlight, isFast: isFast)
    let meter = Meter()
    try driver.commit(entries: entries)
    return Double(meter.nanoseconds) / Double(entries)
  }
  print(
    "ns/entry with this many in flight".padding(40) + format(Double(few), 8, digits: 0) + format(Double(many), 8, digits: 0) + "  growth")
  for lag in Lag.allCases {
    for isFast in [false, true] {
      let short: Double = try nanoseconds(lag, inFlight: few, isFast: isFast)
      let long: Double = try nanoseconds(lag, inFlight: many, isFast: isFast)
      let name: String = "slow=\(lag) track=\(isFast ? "fast" : "classic")"
      print(name.padding(40) + format(short, 8, digits: 0) + format(long, 8, digits: 0) + format(long / short, 8, digits: 2))
    }
  }
}
