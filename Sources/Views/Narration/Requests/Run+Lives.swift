import ClusterViewBuilder
import Explanations
import Raft
import Runs
import Simulation

extension Run {
  /// Replays the request's events. To follow it through a growing run, keep a ``LifeReader``.
  package func life(of id: RequestLife.ID) -> RequestLife? { LifeReader(id, in: self)?.life }

  package func requestID(ofRow row: Int) -> RequestLife.ID? {
    (0..<requestCount).contains(row) ? cluster.requestHistory.records[row].event : nil
  }

  /// The membership changes that were asked for up to the cursor.
  package var membershipChanges: [RequestLife.ID] {
    Set(milestones.map { $0.event }.filter { $0 <= cursor && input(of: $0)?.membershipEntry != nil }).sorted()
  }

  /// The request behind a node's entry, which may be self-approved or compacted.
  package func requestID(at index: LogIndex, of id: NodeID) -> RequestLife.ID? {
    guard let node = cluster.node(id) else { return nil }
    guard let entry = index < node.firstLogIndex ? cluster.commits[index]?.entry : node.entry(at: index) else { return nil }
    guard entry.kind.isConfChange else {
      return ApplicationCommand.request(in: entry.data).flatMap(cluster.requestHistory.record)?.event
    }
    let alike = membershipChanges.filter { input(of: $0)?.membershipEntry?.data == entry.data }
    return alike.last { LifeReader($0, in: self)?.isCopy(entry) == true }
  }

  /// The latest request with this name up to the cursor, or else the first after it. A bare key finds a write or a read of it.
  package func requestID(named name: String) -> RequestLife.ID? {
    var exact: [Int] = []
    var byKey: [Int] = []
    for milestone in milestones where milestone.kind == .request || milestone.kind == .command {
      guard let names = input(of: milestone.event)?.requestNames else { continue }
      if names[0].utf8.elementsEqual(name.utf8) {
        exact.append(milestone.event)
      } else if names.contains(where: { $0.utf8.elementsEqual(name.utf8) }) {
        byKey.append(milestone.event)
      }
    }
    let found = exact.isEmpty ? byKey : exact
    return found.last { $0 <= cursor } ?? found.first
  }
}

extension Input {
  /// The entry that a membership change asks for, without a position.
  var membershipEntry: Entry? {
    let change: AnyConfChange
    switch self {
    case .member(let single), .memberAt(_, let single): change = single.confChange
    case .joint(let joint): change = joint.confChange
    case .leaveJoint: change = .v2(ConfChangeV2())
    default: return nil
    }
    let encoded = change.encoded()
    return Entry(kind: encoded.kind, data: encoded.data)
  }

  /// What a user may call the request, starting with its name on the screen.
  fileprivate var requestNames: [String]? {
    switch self {
    case .propose(_, let value): return [value]
    case .put(_, let key, let value): return ["\(key)=\(value)", key, value]
    case .read(_, let key): return ["read \(key)", key]
    default:
      guard let entry = membershipEntry else { return nil }
      let value = EntryValue(entry)
      return [value.displayText, value.tag, value.cellTag]
    }
  }
}

extension Run {
  /// The row of the newest request that is lost or waiting.
  package var newestUnansweredRequest: Int? { cluster.requestHistory.records.lastIndex { $0.answer == nil } }

  /// The request that a `why` question names. A number is an event there, and never a value.
  package func requestID(askedAbout words: String) -> RequestLife.ID? {
    let isEvent = words.utf8.allSatisfy { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) || $0 == UInt8(ascii: ".") }
    if isEvent { return nil }
    // Of several requests with one name, the user asks about one that is lost or waiting.
    let unanswered = cluster.requestHistory.records.last { $0.answer == nil && input(of: $0.event)?.requestNames?[0] == words }
    return unanswered?.event ?? requestID(named: words)
  }
}
