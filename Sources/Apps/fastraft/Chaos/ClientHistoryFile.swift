import ClusterView
import HistoryChecker
import Pictures
import Presentation
import Simulation
import TerminalUI
import TextFormats
import Traces

/// Writes the client history of `fastraft chaos` as a trace, so that `fastraft open` can draw it.
struct ClientHistoryFile {
  private var lines: [(clock: Int, text: String)] = []

  /// Converts operations to trace events. Operations have no client ID, so each is assigned to the first client that is idle at the time.
  /// An unanswered operation gets no `return` event.
  init(_ history: [String: [ClientOperation]], marks: [ChaosClients.NodeEvent]) {
    let operations: [ClientOperation] = history.keys.sorted().flatMap { history[$0] ?? [] }.sorted { $0.invoked < $1.invoked }
    var idleFrom: [Int] = []
    for (number, operation) in operations.enumerated() {
      let client: Int = idleFrom.firstIndex { $0 < operation.invoked } ?? idleFrom.count
      if client == idleFrom.count { idleFrom.append(0) }
      idleFrom[client] = operation.answered ?? operation.invoked
      let identity: [(String, String)] = [("id", "\(number + 1)"), ("client", "\(client + 1)")]
      var call: [(String, String)] = [("key", JSONText.string(operation.key))]
      var result: [(String, String)] = []
      switch operation.action {
      case .write(let value): call += [("op", "\"put\""), ("value", JSONText.string(value))]
      case .read(let value):
        call = call + [("op", "\"get\"")]
        result = [("value", value.map(JSONText.string) ?? "null")]
      }
      add("call", identity + call, at: operation.invoked)
      if let answered = operation.answered { add("return", identity + result, at: answered) }
    }
    for mark in marks {
      let node: (String, String) = ("node", "\"S\(mark.node)\"")
      switch mark.kind {
      case .crash: add("crash", [node], at: mark.clock)
      case .restart: add("restart", [node], at: mark.clock)
      case .elected(let term): add("state", [node, ("role", "\"leader\""), ("term", "\(term)")], at: mark.clock)
      }
    }
  }

  private mutating func add(_ event: String, _ members: [(String, String)], at clock: Int) {
    lines.append((clock, "@raft " + JSONText.object([("event", JSONText.string(event))] + members) + "\n"))
  }

  var text: String { lines.sorted { $0.clock < $1.clock }.map(\.text).joined() }

  /// A text diagram of the operations that cannot be linearized.
  var picture: [String] { (try? TraceReader.runs(in: text))?.first?.clientHistory.text(width: 100, glyphs: Output.glyphs) ?? [] }
}
