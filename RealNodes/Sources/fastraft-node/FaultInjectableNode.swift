import Raft
import RaftRecording
import RaftServer
import RaftStorage

typealias StoreNode = ReplicatedNode<KeyValueMachine, FaultyStorage<WriteAheadLog>>

/// A node that was started with `--allow-faults`.
struct FaultInjectableNode {
  let id: NodeID
  let keys: KeysAPI
  let links: FaultyTransport
  let disk: DiskFaults

  /// Executes the part of a fault command that concerns this node. Proposals, elections and leadership transfers are started but not
  /// awaited. Their results appear in the recording.
  func execute(_ command: FaultCommand) throws {
    switch command {
    case .links(let directions, let change): for link in directions where link.from == id { links.change(linkTo: link.to, change) }
    case .heal: links.heal()
    case .node(let other, let act): if other == id { try execute(act) }
    }
  }

  private func execute(_ act: FaultCommand.Act) throws {
    switch act {
    case .crash, .restart, .pause, .resume: throw NodeError("only fastraft serve --nodes can kill, start and pause processes")
    case .stall(let isStalled): disk.isStalled = isStalled
    case .fail: disk.fail()
    case .campaign: Task { try? await keys.node.campaign() }
    case .transfer: Task { try? await keys.node.transferLeadership(to: id) }
    case .propose(let value): Task { try? await keys.node.propose(Array(value.utf8)) }
    case .put(let key, let value): Task { try? await keys.write(KeyValueCommand(key: Array(key.utf8), value: ArraySlice(value.utf8))) }
    }
  }
}
