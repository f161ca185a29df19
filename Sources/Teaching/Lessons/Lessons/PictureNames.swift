import Raft
import Runs
import Simulation
import TextFormats

/// The names on the arrows of a lesson. Classic Raft has those of its three RPCs, and the rest are plain words.
package struct PictureNames {
  private var replacements: [String: String] = [:]

  package init(for settings: ClusterSettings) {
    let calls: [MessageKind] = settings.fastPath ? [] : [.append, .vote, .snapshot]
    for kind in MessageKind.networkKinds {
      let shown: MessageNames = calls.contains(kind) ? .paper : .plain
      for names in MessageNames.allCases { replacements[names.name(of: kind)] = shown.name(of: kind) }
    }
  }

  /// Replaces any other name of a message.
  package func applied(to text: String) -> String {
    ScalarScanner.replacing(in: text) { scanner in
      if scanner.take(MessageNames.plain.name(of: .vote)) { return replacements[MessageNames.paper.name(of: .vote)] }
      // With its opening quote, a value is not taken for a name.
      let word: String = scanner.take { $0 == "‘" || $0.properties.isAlphabetic }
      return replacements[word] ?? word
    }
  }
}
