#if RealNodes
  import Raft

  /// Everything that is replicated: the state machine, the membership and the ``ClusterInfo``.
  struct ReplicatedState<Machine: StateMachine>: Sendable {
    private(set) var machine: Machine
    private(set) var appliedIndex: LogIndex = 0
    /// The membership as of `appliedIndex`, which is the one that a snapshot must carry.
    private(set) var members: ConfState = ConfState()
    /// The index of the last membership change, or of a snapshot that includes it.
    private(set) var membershipIndex: LogIndex = 0
    private(set) var cluster: ClusterInfo = ClusterInfo()

    init(_ machine: Machine) { self.machine = machine }

    /// A snapshot's data is the length of the ``ClusterInfo`` in four bytes, the info, and the state machine's snapshot.
    init(restoring snapshot: Snapshot) throws {
      let data: [UInt8] = snapshot.data
      guard data.count >= 4 else { throw RaftError.malformedMessage("a snapshot of \(data.count) bytes") }
      let count: Int = Int(data.withUnsafeBytes { UInt32(littleEndian: $0.loadUnaligned(as: UInt32.self)) })
      guard data.count >= 4 + count else { throw RaftError.malformedMessage("a snapshot ends within its addresses") }
      cluster = ClusterInfo(decoding: data[4..<4 + count])
      machine = try Machine(restoring: Array(data[(4 + count)...]))
      (appliedIndex, membershipIndex, members) = (snapshot.index, snapshot.index, snapshot.confState)
    }

    var encoded: [UInt8] { cluster.snapshotHeader + machine.snapshot }

    mutating func apply(_ command: [UInt8], at index: LogIndex) -> Machine.Answer {
      appliedIndex = index
      return machine.apply(command)
    }

    /// Skips an entry without a command.
    mutating func skip(_ index: LogIndex) { appliedIndex = index }

    /// The version that an entry upgrades to, or nil if it has no effect.
    func upgradeVersion(in data: [UInt8]) -> UInt16? {
      UpgradeEntry.version(in: data, members: members).flatMap { $0 > cluster.stateMachineVersion ? $0 : nil }
    }

    mutating func upgrade(to version: UInt16) {
      cluster.stateMachineVersion = version
      machine.upgrade(to: version)
    }

    mutating func changeMembers(to members: ConfState, by change: ConfChangeV2, _ update: ClusterInfo, at index: LogIndex) {
      (appliedIndex, membershipIndex, self.members) = (index, index, members)
      cluster.apply(update, of: change, members: members)
    }
  }
#endif
