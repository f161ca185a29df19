import Races
import TextFormats

extension NetworkPlan {
  /// The built-in network that `--network` names. With `--sites`, the argument is always a file.
  static func named(_ argument: String, sites: String?) -> NetworkPlan? {
    guard sites == nil, let name = Keyword.match(argument, in: all.map(\.name)) else { return nil }
    return all.first { $0.name == name }
  }
}
