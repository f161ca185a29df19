import RaftSimulation

/// Parses a `SETTING=VALUE` override for one node, such as `prevote=on` or `inflight=2`.
package struct SettingParameter: InputParameter {
  package var usage: String {
    "prevote=on|off checkquorum=on|off direct=on|off inflight=MESSAGES inflight-bytes=BYTES uncommitted=BYTES, one of them"
  }
  package var words: [WordKind] {
    [.words(NodeSetting.Name.allCases.flatMap { name in [1, 0].map { NodeSetting(name, $0) }.filter { $0.isSwitch }.map { $0.text } })]
  }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> NodeSetting {
    reader.split(at: "=:")
    guard let position: Int = NodeSetting.words.firstIndex(where: { reader.take($0) }) else {
      throw reader.unexpected("a setting, such as prevote=on")
    }
    let name: NodeSetting.Name = NodeSetting.Name.allCases[position]
    if NodeSetting(name, 0).isSwitch { return NodeSetting(name, try ChoiceParameter<Bool>.onOff.parse(&reader) ? 1 : 0) }
    let range: ClosedRange<Int> = NodeSetting.range(of: name)
    return NodeSetting(name, try reader.number("a number from \(range.lowerBound) to \(range.upperBound)", in: range))
  }

  package func text(_ written: NodeSetting) -> String { written.text }

  package func encode(_ held: NodeSetting, to record: inout InputRecord) {
    record.writer.write(byte: held.name.rawValue)
    record.writer.write(number: UInt64(held.value))
  }

  package func decode(_ record: inout InputReader) -> NodeSetting? {
    guard let name = record.reader.readByte().flatMap(NodeSetting.Name.init(rawValue:)), let value = record.reader.readNumber(),
      let value = Int(exactly: value), NodeSetting.range(of: name).contains(value)
    else { return nil }
    return NodeSetting(name, value)
  }
}

extension Parameter where Self == SettingParameter {
  static var setting: SettingParameter { SettingParameter() }
}
