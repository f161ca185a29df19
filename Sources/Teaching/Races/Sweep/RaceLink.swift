import Raft
import Runs
import Simulation
import TextFormats

/// The end of a link that opens a race or one of its charts, such as `/race/loss=50/chart=load/steps=3`.
package struct RaceLink: Sendable {
  package static let marker: String = "/race"

  private static let chartNames: [Sweep.Axis: String] = [.load: "load", .loss: "loss", .proposer: "proposer"]
  /// These limits keep a damaged link from simulating for hours.
  private static let counts: ClosedRange<Int> = 0...1_000_000
  private static let gaps: ClosedRange<Int> = 0...2_000_000_000

  package private(set) var position: RacePosition
  package private(set) var chart: Sweep.Axis?

  package init(_ script: RepeatableRace, sweeps: RaceSweeps?) {
    position = script.position
    chart = sweeps?.shown.axis
  }

  /// - Parameter text: What follows the marker, without percent-encoding.
  package init(parsing text: String, for settings: ClusterSettings) throws(CommandFailure) {
    guard settings.fastPath else { throw CommandFailure(.impossible, "the link has a race, but its cluster has no fast track") }
    position = RacePosition(options: RaceOptions(for: settings))
    position.options.appendsEagerly = false
    position.options.commitsDirectly = false
    for part in Self.split(text, at: "/") {
      let halves = Self.split(part, at: "=", maxSplits: 1)
      if read(halves.first ?? "", value: halves.last ?? "", for: settings) { continue }
      throw CommandFailure(.impossible, "the link's race is damaged at \(SourceText.excerpt(part)); copy the whole link again")
    }
  }

  package var text: String {
    let options = position.options
    var parts = [Self.marker]
    if let network = options.network { parts.append("network=\(network.name)") }
    if let node = options.farNode { parts.append("far=\(node)") }
    if options.lossPermille > 0 { parts.append("loss=\(options.lossPermille)") }
    if options.appendsEagerly { parts.append("eager") }
    if options.commitsDirectly { parts.append("direct") }
    for step in position.addedSteps {
      let command = Self.percentEncoded("\(step.command)")
      parts.append("\(step.followedIdle ? "then" : "amid")=\(step.position),\(step.gap),\(command)")
    }
    if let chart, let name = Self.chartNames[chart] { parts.append("chart=\(name)") }
    if let rules = options.rules { parts.append("rules=\(rules.rawValue)") }
    parts.append("steps=\(position.takenCount)")
    if let count = position.eventCount { parts.append("events=\(count)") }
    return parts.joined(separator: "/")
  }

  /// Returns whether the part is valid.
  private mutating func read(_ name: String, value: String, for settings: ClusterSettings) -> Bool {
    let number = Int(clampingText: value) ?? -1
    switch name {
    case "eager": position.options.appendsEagerly = true
    case "direct": position.options.commitsDirectly = true
    // Release 0.8 wrote this word.
    case "recommended": position.options.adopt(.recommended, over: settings)
    case "rules":
      position.options.rules = RaceOptions.Rules(rawValue: value)
      return position.options.rules != nil
    case "far" where (1...settings.nodeCount).contains(number): position.options.farNode = NodeID(number)
    case "loss" where (0..<1000).contains(number): position.options.lossPermille = number
    case "steps" where Self.counts.contains(number): position.takenCount = number
    case "events" where Self.counts.contains(number): position.eventCount = number
    case "network":
      position.options.network = NetworkPlan.all.first { $0.name == value }
      return position.options.network != nil
    case "chart":
      chart = Sweep.Axis.allCases.first { Self.chartNames[$0] == value }
      return chart != nil
    case "then", "amid":
      guard let step = Self.step(value, followedIdle: name == "then") else { return false }
      position.addedSteps.append(step)
    default: return false
    }
    return true
  }

  private static func step(_ text: String, followedIdle: Bool) -> RacePosition.AddedStep? {
    let fields = split(text, at: ",", maxSplits: 2)
    guard fields.count == 3, let place = Int(clampingText: fields[0]), counts.contains(place) else { return nil }
    guard let gap = Int(clampingText: fields[1]), gaps.contains(gap) else { return nil }
    guard let command = try? Command.parse(fields[2]), case .inputs = command.behavior else { return nil }
    return RacePosition.AddedStep(position: place, gap: UInt64(gap), followedIdle: followedIdle, command: command)
  }

  private static func split(_ text: String, at mark: Unicode.Scalar, maxSplits: Int = .max) -> [String] {
    text.unicodeScalars.split(separator: mark, maxSplits: maxSplits).map { String($0) }
  }

  private static func percentEncoded(_ text: String) -> String {
    text.utf8.map { byte -> String in
      let character = Character(Unicode.Scalar(byte))
      if character.isASCII && (character.isLetter || character.isNumber) { return String(character) }
      return "%" + String(byte / 16, radix: 16) + String(byte % 16, radix: 16)
    }.joined()
  }
}
