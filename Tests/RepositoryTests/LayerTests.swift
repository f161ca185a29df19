import Testing

@Suite("The layers of Sources") struct LayerTests {
  @Test("A module imports only its own layer and those below it", arguments: try SourceModule.all())
  func direction(module: SourceModule) throws {
    let higherLayers = SourceModule.layers.prefix { $0 != module.layer }
    #expect(try module.imports().filter { higherLayers.contains($0.layer) } == [])
  }

  @Test("Whatever is drawn comes through the view model") func pictures() throws {
    var reached = try SourceModule(layer: "Screen", name: "Pictures").imports()
    var position = 0
    while position < reached.count {
      reached += try reached[position].imports().filter { !reached.contains($0) }
      position += 1
    }
    #expect(reached.map(\.name).contains("ClusterView"))
    #expect(reached.filter { ["Simulator", "Verification"].contains($0.layer) } == [])
  }

  @Test func importsAreFound() throws {
    #expect(try SourceModule(layer: "Library", name: "RaftCoding").imports().map(\.name) == ["CChecksum", "Raft"])
  }

  @Test func everyModuleIsInALayer() throws {
    #expect(try SourceModule.folders(in: "Sources") == (SourceModule.layers + ["Course"]).sorted())
  }
}
