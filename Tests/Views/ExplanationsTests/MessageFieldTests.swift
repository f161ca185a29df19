import Raft
import Runs
import Simulation
import Testing

@testable import Explanations

@Suite("The fields of a message") struct MessageFieldTests {
  private let run = Run(settings: ClusterSettings())

  /// A change to each stored property, and to each attachment that crosses the network.
  private static let changes: [String: @Sendable (inout Message) -> Void] = [
    "reject": { $0.reject = true }, "fastPath": { $0.fastPath = true }, "acceptsVotesByID": { $0.acceptsVotesByID = true },
    "wantsDirectCommit": { $0.wantsDirectCommit = true }, "isCopy": { $0.isCopy = true }, "allowsMoves": { $0.allowsMoves = true },
    "term": { $0.term = 7 }, "logTerm": { $0.logTerm = 7 }, "index": { $0.index = 7 }, "commit": { $0.commit = 7 },
    "fastCommit": { $0.fastCommit = 7 }, "rejectHint": { $0.rejectHint = 7 }, "entries": { $0.entries = [Entry(data: [7])] },
    "snapshot": { $0.snapshot = Snapshot() }, "context": { $0.context = [7] }, "hintPartCount": { $0.hintPartCount = 7 },
    "release": { $0.release = DirectRelease(index: 7, waiting: NodeIDSet()) },
    "commitPosition": { $0.commitPosition = EntryPosition(term: 7, index: 7) },
  ]

  @Test func noFieldCanChangeUnseen() {
    let stored = Set(Mirror(reflecting: Message(kind: .append)).children.compactMap(\.label))
    // The title has the first three.
    #expect(stored.subtracting(Self.changes.keys) == ["kind", "from", "to", "attachments"])
    for kind in MessageKind.allCases where !kind.isLocal {
      for (name, change) in Self.changes {
        var message = Message(kind: kind)
        change(&message)
        #expect(run.fields(of: message) != run.fields(of: Message(kind: kind)), "\(name) of \(kind)")
      }
    }
  }

  @Test func aVoteListsEachEntry() {
    let entries = [
      Entry(term: 2, index: 4, insertedBy: .leader), Entry(term: 3, index: 5, insertedBy: .`self`, data: Array("x".utf8)),
    ]
    let fields = run.fields(of: Message(kind: .voteResponse, term: 4, entries: entries)).map { "\($0.name) \($0.value)" }
    #expect(fields.prefix(3) == ["term 4", "voteGranted true", "entries[0] no-op, index 4, term 2, leader-approved"])
    #expect(fields[3].hasSuffix("index 5, term 3, self-approved"))
  }
}
