import Raft
import Simulation

extension RunAction {
  package var timeText: String { "\(time / 1000) ms" }

  /// The action as a command, except that a message is described as it is matched: by link, kind and value.
  package func text(using names: MessageNames) -> String {
    let command = "\(Command(for: input))"
    guard let message else { return names.translating(command: command) }
    var words = command.split(separator: " ").map { String($0) }
    words[1] = "\(message.link) \(names.name(of: message.kind))" + (message.value.map { " with \($0.quoted)" } ?? "")
    return words.joined(separator: " ")
  }

  /// The input that does the same at the run's cursor. Nil if that has become impossible.
  func counterpart(in run: Run) -> Input? {
    var wanted = input
    if let message {
      guard let number = message.number(in: run.cluster) else { return nil }
      wanted = input.handling(number)
    }
    // The command checks more than the cluster does, and the run must stay one that can be saved.
    guard let resolved = Command(for: wanted).inputs(in: run)?.first else { return nil }
    // A request needs only a running node, and trying each one would make the cluster copy its history.
    if case .propose = resolved { return resolved }
    var probe = run.cluster
    if case .impossible? = probe.apply(resolved).facts.first { return nil }
    return resolved
  }
}
