import RaftSimulation
import TextFormats

/// The registry of all verbs in the command language.
package enum Verbs {
  /// All verbs, in the order in which the help lists them.
  package static let all =
    Command.clients + Command.messages + Command.faults + Command.links + Command.control + Command.members + Command.recordings
    + Command.claims

  /// The alternative names accepted for each verb, keyed by the verb's canonical name.
  package static let synonyms: [String: [String]] = [
    "propose": ["submit"], "put": ["set"], "read": ["get"], "drop": ["lose", "discard"], "duplicate": ["dup"], "crash": ["kill", "stop"],
    "restart": ["start", "revive", "recover", "reboot"], "cut": ["disconnect"], "mend": ["connect", "reconnect", "uncut", "repair"],
    "partition": ["split", "partitioned"], "campaign": ["elect", "timeout"], "expect": ["assert", "check"],
  ]

  private static let byName: [String: any Verb] = Dictionary(
    uniqueKeysWithValues: all.flatMap { (verb: any Verb) -> [(String, any Verb)] in
      ([verb.name] + synonyms[verb.name, default: []]).map { (Keyword.key($0), verb) }
    })
  private static let recorded = all.compactMap { $0 as? any RecordedVerb }
  private static let byCode = Dictionary(uniqueKeysWithValues: recorded.flatMap { verb in verb.codes.map { ($0, verb) } })

  /// Looks up a verb by its name or a synonym, ignoring case.
  package static func named(_ name: String) -> (any Verb)? { byName[Keyword.key(name)] }

  /// Looks up a verb by its opcode in an encoded journal.
  static func coded(_ code: UInt8) -> (any RecordedVerb)? { byCode[code] }

  /// Calls `result` with each verb that produces inputs, and returns the first non-nil value. Traps if every call returns nil. A test
  /// checks that every input has a verb, so this should not happen.
  package static func find<Result>(for input: Input, _ result: (any RecordedVerb) -> Result?) -> Result {
    for verb in recorded {
      if let found = result(verb) { return found }
    }
    preconditionFailure("no verb produces the input \(input)")
  }
}

extension Input {
  /// Whether this input occurs only as a user action. False for inputs that can also occur automatically, such as ticks and deliveries.
  package var isIntervention: Bool { !Verbs.find(for: self) { $0.produces(self) ? $0.isSpontaneous : nil } }
}
