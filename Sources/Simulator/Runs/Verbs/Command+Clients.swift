import Simulation

/// The commands that make client requests.
extension Command {
  static let clients: [Verb] = [propose.verb, put.verb, read.verb, contend.verb, load.verb]

  package static let propose = TypedVerb(
    "propose", Pair(.node, .value), help: "proposes a value at the node. With \"to\", it reaches only those nodes", codes: 2,
    request: { .propose(values: [$1]) },
    staging: TypedVerb<(NodeSelector, String)>.Staging(word: "to") { run, arguments, nodes throws(CommandFailure) in
      try run.propose(arguments.1, at: arguments.0, to: nodes)
    },
    input: Input.propose,
    held: { if case .propose(let node, let value) = $0 { (node, value) } else { nil } })

  package static let put = TypedVerb(
    "put", Pair(.node, Pair(.key, .value)), help: "writes a value to a key, through the node", codes: 3,
    request: { .put(key: $1.0, value: $1.1) }, input: { .put(node: $0, key: $1.0, value: $1.1) },
    held: { if case .put(let node, let key, let value) = $0 { (node, (key, value)) } else { nil } })

  package static let read = TypedVerb(
    "read", Pair(.node, .key), help: "does a linearizable read of a key at the node", codes: 4, request: { .read(key: $1) },
    input: Input.read,
    held: { if case .read(let node, let key) = $0 { (node, key) } else { nil } })

  package static let contend = TypedVerb(
    "contend", .contenders, help: "proposes values at several nodes at the same time", request: { .propose(values: $0.map { $0.value }) },
    inputs: { run, contenders throws(CommandFailure) in
      var inputs: [Input] = []
      for contender in contenders { inputs.append(.propose(node: try run.running(contender.node), value: contender.value)) }
      return inputs
    })

  package static let load = TypedVerb(
    "load", LoadParameter(), help: "makes many requests at random nodes and times, and waits for the answers", request: { .load($0) },
    operation: { (run: inout Run, plan: LoadPlan) throws(CommandFailure) in
      var generator = try LoadGenerator(plan, in: run)
      try generator.advance(&run)
      return generator.summary
    })
}
