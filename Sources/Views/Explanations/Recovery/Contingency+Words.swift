import Raft
import Runs
import Simulation
import TextFormats

extension Contingency {
  /// A sentence names this many messages, writes or entries, and counts the rest.
  private static let namedCountMax: Int = 2

  /// What the answer depends on, such as `an undelivered message: S1's append of ‘x’ to S5`.
  package var phrase: String {
    var parts: [String] = []
    if !messageNames.isEmpty {
      parts.append("\(messageNames.count == 1 ? "an undelivered message" : "undelivered messages"): \(Self.shortList(messageNames))")
    }
    if !writeNames.isEmpty {
      parts.append(
        "\(writeNames.count == 1 ? "a write that is" : "writes that are") not on disk yet: \(Self.shortList(writeNames))" + lieRemark)
    }
    for resend in resends { parts.append("whether \(nodeName(resend.node)) sends \(Self.name(of: resend.entries)) again") }
    for lost in forgotten {
      parts.append("whether \(nodeName(lost.node)) restarts before it proposes \(Self.name(of: lost.entries)) again")
    }
    return parts.joined(separator: ", and on ")
  }

  /// The conditions under which it does not happen, and under which it does.
  var conditions: (without: String, with: String) {
    let partCount = [arrivals.isEmpty, lostWrites.isEmpty, resends.isEmpty].count { !$0 } + forgotten.count
    if partCount > 1 { return (Self.presentCondition, "in that case") }
    if !forgotten.isEmpty { return ("if it runs on", "if it restarts") }
    if !resends.isEmpty { return ("before a resend", "after the resend") }
    if arrivals.isEmpty {
      return writeNames.count == 1 ? ("if it is written", "if it is lost") : ("if they are written", "if they are lost")
    }
    return messageNames.count == 1 ? ("if it is lost", "if it arrives first") : ("if they are lost", "if they arrive first")
  }

  static let presentCondition: String = "as the logs are"

  private var lieRemark: String {
    if lyingDisks.isEmpty { return "" }
    let names = nodeNames(lyingDisks)
    return lyingDisks.count == 1 ? " (\(names)'s disk lies)" : " (the disks of \(names) lie)"
  }

  private var messageNames: [String] {
    var groups: [(first: InFlightMessage, receivers: [NodeID])] = []
    for item in arrivals {
      if let known = groups.firstIndex(where: { $0.first.isSameBroadcast(as: item) }) {
        groups[known].receivers.append(item.message.to)
      } else {
        groups.append((item, [item.message.to]))
      }
    }
    return groups.map { item, receivers in
      let content = item.message.entries.isEmpty ? "" : " of \(Self.name(of: item.message.entries))"
      let kind = MessageNames.plainName(of: [item.message])
      return "\(nodeName(item.sender))'s \(kind)\(content) to \(nodeNames(Set(receivers).sorted()))"
    }
  }

  private var writeNames: [String] {
    var groups: [(name: String, nodes: [NodeID])] = []
    for write in lostWrites {
      let name = write.entries.isEmpty ? "the latest state" : Self.name(of: write.entries)
      if let known = groups.firstIndex(where: { $0.name.utf8.elementsEqual(name.utf8) }) {
        groups[known].nodes.append(write.node)
      } else {
        groups.append((name, [write.node]))
      }
    }
    return groups.map { "\($0.name) on \(nodeNames($0.nodes))" }
  }

  private static func name(of entries: [Entry]) -> String {
    // A value matters more than the no-op beside it.
    let values = entries.filter { !$0.data.isEmpty }
    return values.isEmpty ? "a no-op" : shortList(values.map { EntryValue($0).quoted })
  }

  private static func shortList(_ names: [String]) -> String {
    guard names.count > namedCountMax else { return list(names) }
    return list(names.prefix(namedCountMax - 1) + ["\(names.count - namedCountMax + 1) more"])
  }
}
