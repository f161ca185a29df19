import ArgumentParser
import RaftSession
import TextFormats
import UserFiles

/// The parts of the `--names` option, which chooses between the Raft paper's message names and etcd/raft's.
enum NamesOption {
  static var help: ArgumentHelp {
    ArgumentHelp(
      "Name messages as the Raft paper does (AppendEntries), or as etcd/raft does (MsgApp). (default: paper in lessons, otherwise etcd)",
      valueName: "paper|etcd")
  }

  static var completion: CompletionKind { .list(MessageNames.allCases.map(\.rawValue)) }

  static func parse(_ text: String) throws -> MessageNames {
    guard let names = MessageNames(rawValue: text.lowercased()) else { throw ValidationError(hint(for: text)) }
    return names
  }

  static func value(in configuration: Configuration) throws -> MessageNames? {
    guard let word = configuration.names else { return nil }
    guard let names = MessageNames(rawValue: word.lowercased()) else {
      throw Failure.unusable(configuration.error(of: "names", "names is \"\(word)\"; \(hint(for: word))").description)
    }
    return names
  }

  private static func hint(for text: String) -> String {
    Keyword.hint(for: text, in: MessageNames.allCases.map(\.rawValue), otherwise: "expected paper or etcd")
  }
}
