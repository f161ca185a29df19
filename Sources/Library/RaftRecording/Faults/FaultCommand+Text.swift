import Raft

extension FaultCommand: LosslessStringConvertible {
  /// A summary of the command syntax, for error messages.
  public static let usage =
    "cut|reconnect|hold|release LINKS, block|unblock LINKS KIND, loss LINKS PERCENT, latency LINKS MILLISECONDS, heal, "
    + "crash|restart|pause|resume|fail|campaign|transfer NODE, stall NODE on|off, propose NODE VALUE or put NODE KEY VALUE"

  private static let byteCountMax = 500
  private static let latencyMillisecondsMax = 60_000

  /// Parses a one-line command. Returns nil if it is invalid.
  public init?(_ line: String) {
    let words = line.split(separator: " ").map(String.init)
    guard line.utf8.count <= Self.byteCountMax, !line.contains(where: { $0.isNewline }), let verb = words.first else { return nil }
    let rest = words.dropFirst()
    // The canonical form says `mend`, because nodes of earlier releases know only that word.
    let linkVerb: String = verb == "reconnect" ? "mend" : verb
    guard let fault = words == ["heal"] ? .heal : Self.ofLinks(linkVerb, rest) ?? Self.ofNode(verb, rest) else { return nil }
    // Commands are forwarded in canonical form, which can be longer than the input.
    guard fault.description.utf8.count <= Self.byteCountMax else { return nil }
    self = fault
  }

  /// The command in its canonical text form.
  public var description: String {
    switch self {
    case .heal: "heal"
    case .links(let directions, let change): Self.line(change.words, directions.map { "\($0.from)>\($0.to)" })
    case .node(let node, let act): Self.line(act.words, ["\(node)"])
    }
  }

  private static func line(_ words: [String], _ subjects: [String]) -> String {
    ([words[0]] + subjects + words.dropFirst()).joined(separator: " ")
  }

  private static func ofLinks(_ verb: String, _ words: ArraySlice<String>) -> FaultCommand? {
    // Accept and skip a leading `all`, which in the simulator's commands means every message currently on a link.
    let words = words.drop { $0 == "all" }
    let links = words.map(directions).prefix { !$0.isEmpty }
    var changes: [LinkChange] = [true, false].flatMap { isOn in [.cut(isOn), .hold(isOn)] + MessageKind.allCases.map { .block($0, isOn) } }
    if let number = words.last.flatMap({ Int($0) }), (0...latencyMillisecondsMax).contains(number) {
      changes = [.latency(milliseconds: number)] + (number <= 100 ? [.loss(percent: number)] : [])
    }
    guard !links.isEmpty, let change = changes.first(where: { $0.words == [verb] + words.dropFirst(links.count) }) else { return nil }
    return .links(links.flatMap { $0 }, change)
  }

  private static func ofNode(_ verb: String, _ words: ArraySlice<String>) -> FaultCommand? {
    guard let node = words.first.flatMap({ node(named: $0[...]) }) else { return nil }
    let rest = Array(words.dropFirst())
    if verb == "propose" && !rest.isEmpty { return .node(node, .propose(rest.joined(separator: " "))) }
    if verb == "put" && rest.count > 1 { return .node(node, .put(key: rest[0], value: rest.dropFirst().joined(separator: " "))) }
    let acts: [Act] = [.crash, .restart, .pause, .resume, .stall(true), .stall(false), .fail, .campaign, .transfer]
    return acts.first { $0.words == [verb] + rest }.map { .node(node, $0) }
  }

  private static func directions(_ word: String) -> [Direction] {
    let ends = word.split(omittingEmptySubsequences: false) { $0 == ">" || $0 == "-" }.map(node(named:))
    guard ends.count == 2, let from = ends[0], let to = ends[1], from != to else { return [] }
    return [Direction(from: from, to: to)] + (word.contains("-") ? [Direction(from: to, to: from)] : [])
  }

  private static func node(named word: Substring) -> NodeID? { NodeID(word.first?.uppercased() == "S" ? word.dropFirst() : word)?.ifAny }
}

extension FaultCommand.LinkChange {
  /// The command's verb and its arguments, excluding the links. In the full command, the links come directly after the verb.
  fileprivate var words: [String] {
    switch self {
    case .cut(let isCut): [isCut ? "cut" : "mend"]
    case .hold(let isHeld): [isHeld ? "hold" : "release"]
    case .block(let kind, let isBlocked): [isBlocked ? "block" : "unblock", "\(kind)"]
    case .loss(let percent): ["loss", "\(percent)"]
    case .latency(let milliseconds): ["latency", "\(milliseconds)"]
    }
  }
}

extension FaultCommand.Act {
  /// The command's verb and arguments, without the node argument.
  fileprivate var words: [String] {
    switch self {
    case .crash: ["crash"]
    case .restart: ["restart"]
    case .pause: ["pause"]
    case .resume: ["resume"]
    case .fail: ["fail"]
    case .campaign: ["campaign"]
    case .transfer: ["transfer"]
    case .stall(let isStalled): ["stall", isStalled ? "on" : "off"]
    case .propose(let value): ["propose", value]
    case .put(let key, let value): ["put", key, value]
    }
  }
}
