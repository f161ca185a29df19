import Raft

/// A command for the application, carried in the payload of a log entry.
///
/// The request ID makes each command unique, so the state machine can distinguish a duplicate from a new, identical request. Exactly-once
/// semantics are the state machine's responsibility (rule L2).
package struct ApplicationCommand: Hashable, Sendable {
  package var request: RequestID
  package var operation: Operation

  package enum Operation: Hashable, Sendable {
    /// Records an opaque value without changing any key.
    case record(String)
    /// Stores a value under a key.
    case put(key: String, value: String)
  }

  package init(request: RequestID, operation: Operation) {
    self.request = request
    self.operation = operation
  }
}

extension ApplicationCommand {
  private static let recordCode: UInt8 = 1
  private static let putCode: UInt8 = 2

  /// The command encoded as an entry payload.
  package var encoded: [UInt8] {
    var writer = ByteWriter()
    switch operation {
    case .record: writer.write(byte: Self.recordCode)
    case .put: writer.write(byte: Self.putCode)
    }
    writer.write(number: request.client.value)
    writer.write(number: request.number)
    switch operation {
    case .record(let value): writer.write(text: value)
    case .put(let key, let value):
      writer.write(text: key)
      writer.write(text: value)
    }
    return writer.bytes
  }

  /// Decodes an entry payload. Returns nil if it is not a valid command.
  package init?(decoding bytes: [UInt8]) {
    var reader = ByteReader(bytes)
    guard let code = reader.readByte(), let client = reader.readNumber(), let number = reader.readNumber(),
      let operation = Self.readOperation(code, from: &reader), reader.isAtEnd
    else { return nil }
    self.init(request: RequestID(client: NodeID(client), number: number), operation: operation)
  }

  /// Decodes only the request ID from a payload. Returns nil if the payload is not a command.
  package static func request(in bytes: [UInt8]) -> RequestID? {
    var reader = ByteReader(bytes)
    guard let code = reader.readByte(), code == recordCode || code == putCode, let client = reader.readNumber(),
      let number = reader.readNumber()
    else { return nil }
    return RequestID(client: NodeID(client), number: number)
  }

  private static func readOperation(_ code: UInt8, from reader: inout ByteReader) -> Operation? {
    switch code {
    case recordCode: return reader.readText().map(Operation.record)
    case putCode:
      guard let key = reader.readText(), let value = reader.readText() else { return nil }
      return .put(key: key, value: value)
    default: return nil
    }
  }
}
