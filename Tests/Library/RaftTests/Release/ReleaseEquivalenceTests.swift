import Testing

@Suite("The core behaves as in release 0.5") struct ReleaseEquivalenceTests {
  /// What `RandomNodes` gave with the `Raft` module of release 0.5, for the seeds from 1 on.
  private static let checksums: [UInt64] = [
    0x7cfd_6c95_1c75_8fb9, 0x0e1d_3c11_7783_7518, 0xe107_cb90_ac49_fd6e, 0x325a_7a4f_6d20_9116, 0xa04a_d19a_6edf_a8ac,
    0x5042_038d_603b_370c, 0x9c9c_c27a_ef1b_ba2b, 0x3cb8_5420_c311_2af0, 0x22cf_7729_40ff_effa, 0x7b16_634e_1c1c_ad1b,
    0xc552_d3d9_70ca_0ccd, 0x032e_a59b_c6bd_84fd,
  ]

  @Test("Random runs with snapshots, membership changes and asynchronous writes give the same Ready values and states") func runs() throws {
    var runs: [RandomNodes] = []
    for seed in 1...Self.checksums.count {
      // Decisions are only counted, because their descriptions depend on the compiler.
      var nodes = try RandomNodes(seed: UInt64(seed)) { _ in "" }
      try nodes.run(eventCount: 3000)
      runs.append(nodes)
    }
    #expect(runs.map(\.checksum) == Self.checksums)
    #expect(runs.contains { $0.snapshotCount > 0 })
    #expect(runs.contains { $0.changeCount > 0 })
    #expect(runs.contains { $0.fastCommitCount > 0 })
  }
}
