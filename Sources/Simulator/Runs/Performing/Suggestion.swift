import Raft
import Simulation
import TextFormats

/// An autocompletion offered in the command palette.
package struct Suggestion: Hashable, Sendable {
  /// The whole command line as it reads after the completion is accepted.
  package var text: String
  package var help: String
}

extension Run {
  /// Returns the possible completions for the last token of a partly typed command line.
  ///
  /// - Parameter describe: Summarizes the contents of a message in flight.
  package func suggestions(for line: String, describing describe: (Message) -> String) -> [Suggestion] {
    let words = line.split(separator: " ", omittingEmptySubsequences: true).map(String.init)
    let isNewWord = line.last == " " || line.isEmpty
    guard let name = words.first, words.count > 1 || isNewWord else {
      let start = words.first ?? ""
      return Verbs.all.filter { $0.name.hasPrefix(start.lowercased()) }.map {
        Suggestion(text: $0.name + " ", help: $0.help)
      }
    }
    guard let verb = Verbs.named(name) else { return [] }
    let done = isNewWord ? words : Array(words.dropLast())
    let start = isNewWord ? "" : words[words.count - 1]
    let next = nextWords(of: verb, after: done.dropFirst().map { $0.lowercased() }, describe)
    return next.filter { $0.text.lowercased().hasPrefix(start.lowercased()) }.map {
      Suggestion(text: (done + [$0.text]).joined(separator: " "), help: $0.help)
    }
  }

  private func nextWords(of verb: Verb, after arguments: [String], _ describe: (Message) -> String) -> [Suggestion] {
    let canClearWatch = verb.name == Command.watch.name && arguments.isEmpty && watched != nil
    if canClearWatch { return candidates(.examples([WatchParameter.off])) + conditionWords(after: []) }
    if verb.words == [.condition] { return conditionWords(after: arguments) }
    guard verb.words.last == .condition else { return verb.wordKind(after: arguments).map { candidates($0, describe) } ?? [] }
    // The count before `until` is optional, so the condition has no fixed position.
    if let until = arguments.firstIndex(of: UntilParameter.word) { return conditionWords(after: Array(arguments[(until + 1)...])) }
    return verb.words.dropLast().dropFirst(arguments.count).flatMap { candidates($0, describe) }
  }

  func candidates(_ kind: WordKind, _ describe: (Message) -> String = { _ in "" }) -> [Suggestion] {
    switch kind {
    case .condition: return conditionWords(after: [])
    case .node: return nodeCandidates()
    case .nodeOrAll: return nodeCandidates() + [Suggestion(text: "all", help: "every node")]
    case .nonvoter: return nonvoterCandidates()
    case .value: return [Suggestion(text: suggestedValue, help: "a value that is not used yet")]
    case .key: return cluster.nodes.first?.application.pairs.map { Suggestion(text: $0.key, help: "holds \($0.value)") } ?? []
    case .message: return messageCandidates(describe)
    case .link: return nodeCandidates().map { Suggestion(text: $0.text, help: $0.help + "; then name the other end") } + linkCandidates()
    case .count: return [Suggestion(text: "1", help: "once"), Suggestion(text: "10", help: "ten times")]
    case .index: return [Suggestion(text: "\(cluster.commits.lastIndex)", help: "the last committed index")]
    case .examples(let examples): return examples.map { Suggestion(text: $0.text, help: $0.help) }
    case .clauses(let clauses): return clauses.map { Suggestion(text: $0.start.text, help: $0.start.help) }
    }
  }

  private func nodeCandidates() -> [Suggestion] {
    let nodes = cluster.nodes.map { node in
      Suggestion(text: "\(node.id)", help: node.isAlive ? node.raft?.replica.role.word ?? "" : "down")
    }
    return nodes + [Suggestion(text: "leader", help: cluster.leader.map(nodeName) ?? "there is no leader")]
  }

  private func nonvoterCandidates() -> [Suggestion] {
    let voters = cluster.leader.flatMap(cluster.node)?.confState.voters ?? cluster.initialConfState.voters
    let existing = cluster.nodes.filter { !voters.contains($0.id) }.map { Suggestion(text: "\($0.id)", help: "not a voter") }
    let unused = (1...NodeID(ClusterSettings.nodeCountMax)).filter { cluster.node($0) == nil }
    return existing + unused.prefix(1).map { Suggestion(text: "\($0)", help: "a new node") }
  }

  private func messageCandidates(_ describe: (Message) -> String) -> [Suggestion] {
    let selectable = cluster.network.messages.prefix(32).map { item in
      Suggestion(text: "\(item.number)", help: "\(item.link) \(messageNames.name(of: item.message.kind)) \(describe(item.message))")
    }
    let kinds = MessageKind.networkKinds.compactMap { kind -> Suggestion? in
      let count = cluster.network.messages.count { $0.message.kind == kind }
      return count == 0
        ? nil
        : Suggestion(
          text: messageNames.name(of: kind), help: "the oldest of \(counted(count, "such message")), or every one after \"all\"")
    }
    return selectable + [Suggestion(text: "all", help: "every message in flight")] + kinds
  }

  private func linkCandidates() -> [Suggestion] {
    let ids = cluster.nodes.map { $0.id }
    return ids.flatMap { from in
      ids.filter { $0 != from }.map { Suggestion(text: "\(from)>\($0)", help: "from \(nodeName(from)) to \(nodeName($0)) only") }
    }
  }
}

extension Verb {
  /// The kind of word that follows these arguments.
  fileprivate func wordKind(after arguments: [String]) -> WordKind? {
    let isHalfALink = words.first == .link && arguments.count == 1 && NodeSelector(keyword: arguments[0][...]) != nil
    if isHalfALink { return .node }
    let kind = arguments.count < words.count ? words[arguments.count] : words.last
    guard case .clauses(let clauses)? = kind else { return kind }
    return clauses.first { $0.start.text == arguments.last }?.rest ?? kind
  }
}
