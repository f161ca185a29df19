import RaftSimulation

/// The commands that make client requests.
extension Command {
  static let clients: [any Verb] = [propose, put, read, contend]

  package static let propose = InputVerb(
    "propose", .node, .value, help: "proposes a value at the node", codes: 2, input: Input.propose
  ) { if case .propose(let node, let value) = $0 { (node, value) } else { nil } }

  package static let put = InputVerb(
    "put", .node, .key, .value, help: "writes a value to a key, through the node", codes: 3, input: Input.put
  ) { if case .put(let node, let key, let value) = $0 { (node, key, value) } else { nil } }

  package static let read = InputVerb(
    "read", .node, .key, help: "does a linearizable read of a key at the node", codes: 4, input: Input.read
  ) { if case .read(let node, let key) = $0 { (node, key) } else { nil } }

  package static let contend = RunVerb(
    "contend", .contenders, help: "proposes values at several nodes at the same time",
    inputs: { run, contenders throws(CommandFailure) in
      var inputs: [Input] = []
      for contender in contenders { inputs.append(.propose(node: try run.running(contender.node), value: contender.value)) }
      return inputs
    })
}
