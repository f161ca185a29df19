import Simulation

/// Parses a `SETTING=VALUE` override for one node, such as `prevote=on` or `inflight=2`.
package struct SettingParameter: InputParameter {
  package var usage: String { "SETTING=VALUE" }
  package var words: [WordKind] {
    let switches = NodeSetting.Name.allCases.filter { NodeSetting($0, 0).isSwitch }
    return [.examples(switches.flatMap { Self.examples(of: $0) })]
  }

  private static func examples(of name: NodeSetting.Name) -> [WordKind.Example] {
    let on = NodeSetting(name, 1)
    let off = NodeSetting(name, 0)
    return [
      WordKind.Example(on.text, "restart with \(on.word) next time"), WordKind.Example(off.text, "restart without \(off.word) next time"),
    ]
  }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> NodeSetting {
    reader.split(at: "=:")
    guard let position: Int = NodeSetting.words.firstIndex(where: { reader.take($0) }) else {
      throw reader.unexpected("a setting, such as prevote=on")
    }
    let name: NodeSetting.Name = NodeSetting.Name.allCases[position]
    if NodeSetting(name, 0).isSwitch {
      if reader.take("on") { return NodeSetting(name, 1) }
      if reader.take("off") { return NodeSetting(name, 0) }
      throw reader.unexpected("on or off")
    }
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
