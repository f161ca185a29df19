import ArgumentParser
import LatencyTables

extension SiteNetwork {
  static var sitesHelp: ArgumentHelp {
    ArgumentHelp("Three to nine sites of the --network file, separated by commas. (default: all of them)", valueName: "names")
  }

  /// Checks `--sites` as far as that is possible without the file.
  static func validate(sites: String?, file: String?) throws {
    guard let sites else { return }
    if file == nil { throw ValidationError("--sites: expected --network too, with a file of round trips") }
    if !siteCounts.contains(RoundTripTable.names(inList: sites).count) {
      throw ValidationError("--sites \(sites): expected 3 to 9 names, separated by commas")
    }
  }

  static func load(_ file: String, sites: String?) throws -> TableReading {
    let bytes = try TextFile.bytes(of: file, expected: "a table of round trips, as text")
    let names = sites.map(RoundTripTable.names(inList:))
    do throws(RoundTripTable.Problem) {
      let found = try RoundTripTable(bytes: bytes, sites: names).network(of: names)
      Output.warn(found.warnings.map { $0.text(in: file) })
      return found
    } catch { throw Failure.unusable(error.text(in: file)) }
  }
}
