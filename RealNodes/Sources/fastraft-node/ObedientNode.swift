import Raft
import RaftRecording
import RaftServer
import RaftStorage

/// A node of the store.
typealias StoreNode = ReplicatedNode<KeyValueMachine, FaultyStorage<WriteAheadLog>>

/// A node that was started with `--allow-faults`, with the links and the disk that orders change.
struct ObedientNode {
  let id: NodeID
  let node: StoreNode
  let links: FaultyTransport
  let disk: DiskFaults

  /// Carries out its own part of an order. What comes of a request is seen by whoever watches, so nothing is waited for.
  func obey(_ order: ClusterOrder) throws {
    switch order {
    case .links(let directions, let change): for link in directions where link.from == id { links.change(linkTo: link.to, change) }
    case .heal: links.heal()
    case .node(let other, let act): if other == id { try obey(act) }
    }
  }

  private func obey(_ act: ClusterOrder.Act) throws {
    switch act {
    case .crash, .restart, .pause, .resume: throw Refusal("only fastraft serve --nodes ends, starts and pauses processes, and only its own")
    case .stall(let isStalled): disk.isStalled = isStalled
    case .fail: disk.fail()
    case .campaign: Task { try? await node.campaign() }
    case .transfer: Task { try? await node.transferLeadership(to: id) }
    case .propose(let value): Task { try? await node.propose(Array(value.utf8)) }
    case .put(let key, let value): Task { try? await node.propose(KeyValueCommand.put(key: key, value: value).bytes) }
    }
  }
}
