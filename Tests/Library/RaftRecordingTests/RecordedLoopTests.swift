import Raft
import RaftRecording
import Testing

@Suite("Recordings of the default settings") struct RecordedLoopTests {
  @Test("A recording that begins between any two calls restores the node", arguments: [false, true]) func anyMoment(fastPath: Bool) throws {
    let peers = (1...3).map { Peer(id: $0) }
    var nodes = try peers.map { peer in
      var config = Config(id: peer.id)
      config.enableFastPath = fastPath
      var node = try RawNode(config: config, storage: MemoryStorage())
      try node.bootstrap(peers: peers)
      return node
    }
    func expectRestored(_ original: RawNode<MemoryStorage>) throws {
      let directory = try TemporaryDirectory()
      var node = original
      node.record(to: FlightRecorder(directory: directory.path))
      let header = try Recording(path: "\(directory.path)/node-\(node.replica.id).000001.frlog").header
      #expect(header.config == node.replica.config && NodeReplay(header).isSame(as: node))
      var restored = header.node
      node.advance()
      restored.advance()
      #expect(restored.ready() == node.ready())
    }
    func settle() throws {
      while let place = nodes.firstIndex(where: { $0.hasReady() }) {
        let ready = nodes[place].ready()
        try nodes[place].storage.write(ready.storageWrite)
        try expectRestored(nodes[place])
        nodes[place].advance()
        try expectRestored(nodes[place])
        for change in try ready.committedEntries.compactMap({ try $0.confChange() }) { try nodes[place].applyConfChange(change) }
        for message in ready.messages {
          try nodes[Int(message.to) - 1].step(message)
          try expectRestored(nodes[Int(message.to) - 1])
        }
      }
    }
    try settle()
    try nodes[0].campaign()
    try settle()
    nodes[1].fastProposalsSuspended = true
    try nodes[1].propose([7])
    try settle()
    #expect(nodes.allSatisfy { $0.basicStatus.applied == 5 })
  }
}
