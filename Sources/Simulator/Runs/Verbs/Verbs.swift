import Simulation
import TextFormats

/// The registry of all verbs in the command language.
package enum Verbs {
  /// All verbs, in the order in which the help lists them.
  package static let all: [Verb] =
    Command.clients + Command.messages + Command.faults + Command.links + Command.control + Command.members + Command.recordings
    + Command.expectations

  /// The alternative names accepted for each verb, keyed by the verb's canonical name.
  package static let synonyms: [String: [String]] = [
    "propose": ["submit"], "put": ["set"], "read": ["get"], "drop": ["lose", "discard"], "duplicate": ["dup"], "crash": ["kill", "stop"],
    "restart": ["start", "revive", "recover", "reboot"], "cut": ["disconnect"], "reconnect": ["connect", "mend", "uncut", "repair"],
    "partition": ["split", "partitioned"], "campaign": ["elect", "timeout"], "expect": ["assert", "check"],
  ]

  private static let byName: [String: Verb] = Dictionary(
    uniqueKeysWithValues: all.flatMap { (verb: Verb) -> [(String, Verb)] in
      ([verb.name] + synonyms[verb.name, default: []]).map { (Keyword.key($0), verb) }
    })
  private static let recorded: [(verb: Verb, recording: Verb.Recording)] = all.compactMap { verb in verb.recording.map { (verb, $0) } }
  /// Kept apart from the verbs, which are slow to copy.
  private static let producers: [@Sendable (Input) -> Bool] = recorded.map { $0.recording.produces }
  private static let byCode: [UInt8: Verb.Recording] = Dictionary(
    uniqueKeysWithValues: recorded.flatMap { _, recording in recording.codes.map { ($0, recording) } })

  /// Looks up a verb by its name or a synonym, ignoring case.
  package static func named(_ name: String) -> Verb? { byName[Keyword.key(name)] }

  /// Looks up a verb by its opcode in an encoded journal.
  static func coded(_ code: UInt8) -> Verb.Recording? { byCode[code] }

  /// The verb that produces an input. A test checks that every input has one.
  static func producing(_ input: Input) -> (verb: Verb, recording: Verb.Recording) {
    guard let position = producers.firstIndex(where: { $0(input) }) else { preconditionFailure("no verb produces the input") }
    return recorded[position]
  }
}

extension Input {
  /// Whether this input occurs only as a user action. False for inputs that can also occur automatically, such as ticks and deliveries.
  package var isIntervention: Bool { !Verbs.producing(self).recording.isSpontaneous }

  /// The name of the verb that produces exactly this input.
  package var verbName: String { Verbs.producing(self).verb.name }
}
