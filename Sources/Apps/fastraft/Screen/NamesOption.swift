import ArgumentParser
import Runs
import TextFormats
import UserFiles

/// The `--names` option, which chooses between the Raft paper's message names and etcd/raft's.
struct NamesOption: ParsableArguments {
  @Option(
    name: .long,
    help: ArgumentHelp(
      "Name messages as the Raft paper does (AppendEntries), or as etcd/raft does (MsgApp). (default: paper in lessons, otherwise etcd)",
      valueName: "paper|etcd"),
    completion: .list(MessageNames.allCases.map(\.rawValue)), transform: names)
  var names: MessageNames?

  private static func names(_ text: String) throws -> MessageNames {
    guard let names = MessageNames.allCases.first(where: { $0.rawValue == text.lowercased() }) else {
      throw ValidationError(hint(for: text))
    }
    return names
  }

  private static func hint(for text: String) -> String {
    Keyword.hint(for: text, in: MessageNames.allCases.map(\.rawValue), otherwise: "expected paper or etcd")
  }

  /// Returns the value given on the command line, or else the one in the configuration file.
  func with(_ configuration: Configuration) throws -> MessageNames? {
    guard names == nil, let word = configuration.names else { return names }
    guard let names = MessageNames.allCases.first(where: { $0.rawValue == word.lowercased() }) else {
      throw Failure.unusable(configuration.error(of: "names", "names is \"\(word)\"; \(Self.hint(for: word))").description)
    }
    return names
  }
}
