import Raft
import RaftRecording
import Simulation
import TextFormats

/// Parses one step from a real node's recording, encoded in base64url.
package struct RecordedStepParameter: InputParameter {
  package var usage: String { "STEP" }
  package var words: [WordKind] { [.value] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> RecordedStep {
    // Read the token directly, bypassing the size limit on values, because a step can contain a node's entire state.
    guard let text: String = reader.next()?.text else { throw reader.unexpected("a recorded step") }
    if let bytes = Base64URL.bytes(of: text) {
      var reader = ByteReader(bytes)
      if let step = RecordedStep(reading: &reader), reader.isAtEnd { return step }
    }
    throw CommandSyntaxError("invalid recorded step", expected: "a step written by fastraft")
  }

  package func text(_ written: RecordedStep) -> String {
    var writer = ByteWriter()
    written.write(to: &writer)
    return Base64URL.text(of: writer.bytes)
  }

  package func encode(_ held: RecordedStep, to record: inout InputRecord) { held.write(to: &record.writer) }
  package func decode(_ record: inout InputReader) -> RecordedStep? { RecordedStep(reading: &record.reader) }
}

extension Parameter where Self == RecordedStepParameter {
  static var step: RecordedStepParameter { RecordedStepParameter() }
}

extension RecordedStep {
  fileprivate func write(to writer: inout ByteWriter) {
    writer.write(number: node.value)
    writer.write(number: time)
    switch event {
    case .begins(let recorded, let beginning):
      writer.write(byte: beginning.rawValue)
      writer.write(bytes: recorded.node.recordBytes)
    case .takes(let inputs):
      writer.write(byte: 10)
      writer.write(number: UInt64(inputs.count))
      for input in inputs { writer.write(bytes: input.recordBytes) }
    case .ends(let reason):
      writer.write(byte: 11)
      writer.write(text: reason)
    case .faultApplied(let fault, _):
      writer.write(byte: 12)
      writer.write(text: fault)
    }
  }

  fileprivate init?(reading reader: inout ByteReader) {
    guard let node = reader.readNumber().map({ NodeID($0) }), (1...ClusterSettings.nodeIDMax).contains(node),
      let time = reader.readNumber(),
      time <= .max / 2, let code = reader.readByte(), let event = Event(code, reading: &reader, node)
    else { return nil }
    self.init(node: node, time: time, event: event)
  }
}

extension RecordedStep.Event {
  fileprivate init?(_ code: UInt8, reading reader: inout ByteReader, _ id: NodeID) {
    switch code {
    case 10:
      guard let count = reader.readNumber() else { return nil }
      var inputs: [NodeInput] = []
      for _ in 0..<count {
        guard let input = reader.readBytes().flatMap(NodeInput.init(recordBytes:)) else { return nil }
        inputs.append(input)
      }
      self = .takes(inputs)
    case 11:
      guard let reason = reader.readText() else { return nil }
      self = .ends(reason)
    case 12:
      guard let fault = reader.readText().flatMap(FaultCommand.init),
        fault.namedNodes.allSatisfy({ $0 <= ClusterSettings.nodeIDMax })
      else { return nil }
      self = fault.event
    default:
      guard let beginning = RecordedStep.Beginning(rawValue: code), let node = reader.readBytes().flatMap(RawNode.init(recordBytes:)),
        node.replica.id == id
      else { return nil }
      self = .begins(RecordedNode(node), beginning)
    }
  }
}
