import Raft
import Simulation

/// Parses a command argument that selects in-flight messages, either by message number or by pattern.
package struct MessageParameter: InputParameter {
  package let usage: String
  fileprivate let obstacle: MessageObstacle

  package var words: [WordKind] { [.message] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> MessageSelector { try .read(from: &reader) }
  package func text(_ written: MessageSelector) -> String { "\(written)" }

  package func resolve(_ written: MessageSelector, in run: Run) throws(CommandFailure) -> [MessageNumber] {
    try run.messages(written, obstacle)
  }

  /// Returns a selector for the message. If `run` is given, the selector is a pattern that stays valid when earlier events are edited.
  /// Otherwise, the selector is the message number.
  package func words(for held: MessageNumber, stableIn run: Run?) -> MessageSelector {
    run?.stableSelector(for: held, obstacle) ?? .number(Int64(held))
  }

  /// Writes the message's 1-based position in the queue. If the message is not in the queue, writes 0 followed by the message number, so
  /// that an input that failed in the original run also fails on replay.
  package func encode(_ held: MessageNumber, to record: inout InputRecord) {
    let place = record.network.messages.firstIndex { $0.number == held }.map { $0 + 1 } ?? 0
    record.writer.write(number: UInt64(place))
    if place == 0 { record.writer.write(number: UInt64(held)) }
  }

  package func decode(_ record: inout InputReader) -> MessageNumber? {
    guard let place = record.reader.readNumber() else { return nil }
    if place == 0 { return record.reader.readNumber().flatMap { MessageNumber(exactly: $0) } }
    return place <= UInt64(record.network.messages.count) ? record.network.messages[Int(place) - 1].number : nil
  }
}

extension Parameter where Self == MessageParameter {
  /// A message parameter whose usage text is just `MESSAGE`, for verbs that also have other parameters.
  static var message: Self { MessageParameter(usage: "MESSAGE") { _, _ in nil } }

  /// Returns a message parameter whose usage text shows the full selector syntax.
  static func messages(_ obstacle: @escaping MessageObstacle = { _, _ in nil }) -> Self {
    MessageParameter(
      usage: "NUMBER | FROM>TO [KIND] [INDEX] [nth N] | all [but] [KIND] [INDEX] [from NODE] [to NODE]", obstacle: obstacle)
  }
}

/// Parses a message kind in a command, such as `MsgApp`.
package struct KindParameter: InputParameter {
  package var usage: String { "KIND" }
  package var words: [WordKind] { [.examples(MessageKind.networkKinds.map { WordKind.Example("\($0)", MessageNames.plain.name(of: $0)) })] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> MessageKind {
    guard let kind = try reader.messageKind() else {
      throw reader.unexpected("a kind of message, such as \(MessageKind.append)")
    }
    return kind
  }

  package func text(_ written: MessageKind) -> String { "\(written)" }
  package func encode(_ held: MessageKind, to record: inout InputRecord) { record.writer.write(byte: held.rawValue) }
  package func decode(_ record: inout InputReader) -> MessageKind? { record.reader.readByte().flatMap(MessageKind.init(rawValue:)) }
}

extension Parameter where Self == KindParameter {
  static var kind: KindParameter { KindParameter() }
}
