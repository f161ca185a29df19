import Simulation

/// What a `show` line can put in the place of the usual pictures, in a talk or a lesson.
package enum Exhibit: String, Hashable, Sendable, CaseIterable {
  case results, race, forecast
  /// A race in which the fast track has the recommended settings.
  case recommendedRace = "recommended-race"

  package var isRace: Bool { self == .race || self == .recommendedRace }

  /// Reads the rest of a `show` line. Returns nil if that names no exhibit.
  package static func read(from reader: inout TokenReader) throws(CommandSyntaxError) -> Exhibit? {
    guard let exhibit = allCases.first(where: { reader.take($0.rawValue) }) else { return nil }
    try reader.end()
    return exhibit
  }

  /// Throws if a cluster with these settings has nothing to show.
  package func check(in settings: ClusterSettings) throws(CommandSyntaxError) {
    if settings.isRecorded {
      throw CommandSyntaxError("a recording cannot show the \(rawValue)", expected: "a simulated cluster")
    }
    if isRace && !settings.fastPath {
      throw CommandSyntaxError("a race needs the fast track", expected: "fast in the cluster line")
    }
  }
}
