import RaftSimulation
import TextFormats

/// The table of verbs.
package enum Verbs {
  /// In the order of the help.
  package static let all =
    Command.clients + Command.messages + Command.faults + Command.links + Command.control + Command.members + Command.recordings
    + Command.claims

  /// Other words that are accepted for a verb.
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

  /// Accepts synonyms and any letter case.
  package static func named(_ name: String) -> (any Verb)? { byName[Keyword.key(name)] }

  /// The verb with this opcode.
  static func coded(_ code: UInt8) -> (any RecordedVerb)? { byCode[code] }

  /// The first non-nil result over all verbs. A test checks that every input has a verb.
  package static func find<Result>(for input: Input, _ result: (any RecordedVerb) -> Result?) -> Result {
    for verb in recorded {
      if let found = result(verb) { return found }
    }
    preconditionFailure("no verb produces the input \(input)")
  }
}

extension Input {
  /// Whether the user chose this input, as opposed to a tick or a delivery.
  package var isIntervention: Bool { !Verbs.find(for: self) { $0.produces(self) ? $0.isSpontaneous : nil } }
}
