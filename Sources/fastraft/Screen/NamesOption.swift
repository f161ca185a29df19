import ArgumentParser
import RaftSession
import UserFiles

/// `--names`
struct NamesOption: ParsableArguments {
  @Option(
    name: .long,
    help: ArgumentHelp(
      "Name messages as the Raft paper does (AppendEntries), or as etcd/raft does (MsgApp). (default: etcd, and paper in lessons)",
      valueName: "paper|etcd"),
    completion: .list(MessageNames.allCases.map(\.rawValue)), transform: names)
  var names: MessageNames?

  private static func names(_ text: String) throws -> MessageNames {
    guard let names = MessageNames(rawValue: text.lowercased()) else { throw ValidationError("expected paper or etcd") }
    return names
  }

  /// The option, or else the configured value.
  func with(_ configuration: Configuration) throws -> MessageNames? {
    guard names == nil, let word = configuration.names else { return names }
    guard let names = MessageNames(rawValue: word.lowercased()) else {
      throw Failure.unusable(configuration.error(of: "names", "names is \"\(word)\"; expected paper or etcd").description)
    }
    return names
  }
}
