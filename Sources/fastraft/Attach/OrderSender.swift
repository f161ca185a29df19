import Platform
import Raft
import RaftRecording
import RaftSimulation

/// Gives orders to real nodes that were started with `--allow-faults`.
struct OrderSender {
  private let doors: [HostAddress]
  private let token: String

  /// - Throws: ``Failure`` for an address that is none, or a file without a token.
  init(addresses: [String], tokenFile: String) throws {
    doors = try addresses.map(HostAddress.init)
    let expected = "the file with the token of the nodes"
    let words = try TextFile.read(tokenFile, expected: expected).split(whereSeparator: \.isWhitespace)
    guard words.count == 1 else { throw Failure.unusable("\(tokenFile): has \(counted(words.count, "word")); expected \(expected)") }
    token = String(words[0])
  }

  /// - Throws: ``Failure`` unless all doors are open and take the token.
  func check() throws {
    for door in doors {
      // Nodes that were just started need a moment.
      let deadline = ContinuousClock.now + .seconds(2)
      while ContinuousClock.now < deadline, (try? ask(door, nil)) == nil { usleep(50_000) }
      _ = try ask(door, nil)
    }
  }

  /// Gives an order to all doors. Each carries out the part of its own nodes.
  ///
  /// - Throws: ``Failure`` with the reason why a node has not taken it.
  func send(_ order: ClusterOrder) throws {
    let answers = doors.map { door in Result { try ask(door, order) } }
    let obeying = answers.flatMap { (try? $0.get()) ?? [] }
    let missing = order.nodes.filter { !obeying.contains($0) }
    if missing.isEmpty && !obeying.isEmpty { return }
    for answer in answers { _ = try answer.get() }
    let part = obeying.isEmpty ? "" : "only \(nodeNames(obeying)) obeyed: "
    throw Failure.unusable("\(part)no address of --orders leads to \(nodeNames(missing))")
  }

  /// - Returns: the nodes that the door has obeyed for.
  private func ask(_ door: HostAddress, _ order: ClusterOrder?) throws -> [NodeID] {
    switch HTTPExchange(order == nil ? "GET" : "POST", door, "/orders", body: order?.description ?? "", token: token, patience: .seconds(5))
      .wait()
    {
    case .answered(200, let text): return text.split(separator: " ").compactMap { NodeID($0) }
    case .answered(421, _): return []
    case .answered(409, let text): throw Failure.unusable(withNodeNames(text))
    case .answered(_, let text): throw Failure.unusable("\(door.text): \(text.prefix(400))")
    case .failed(let reason): throw Failure.unusable("\(door.text): \(reason); expected nodes that were started with --allow-faults")
    }
  }
}
