/// Writes traces as the TLA+ module `TraceData`, so that the model checker does not need a JSON library.
///
/// The same states and messages recur on many lines. Each is defined once and then referenced by name, which greatly reduces the text to
/// parse.
package struct StateTraceModule {
  private var names: [String: String] = [:]
  private var definitions = ""
  private var servers: Set<String> = []
  private var indexMax: UInt64 = 1

  /// Returns the source of the module.
  package static func text(of traces: [FullStateTrace]) -> String {
    var module = StateTraceModule()
    let all = module.expression(.list(traces.map { .list($0.lines) }))
    return """
      ---- MODULE TraceData ----
      \(module.definitions)Traces == \(all)
      Server == {\(module.servers.sorted().joined(separator: ", "))}
      IndexMax == \(module.indexMax + 1)
      ====

      """
  }

  private mutating func expression(_ value: StateTraceValue) -> String {
    switch value {
    case .number, .word: value.json
    case .truth(let truth): truth ? "TRUE" : "FALSE"
    case .list(let values): "<<\(values.map { expression($0) }.joined(separator: ","))>>"
    case .record(let fields): name(of: "[\(fields.map { expression($0) }.joined(separator: ","))]")
    }
  }

  private mutating func expression(_ field: StateTraceValue.Field) -> String {
    if field.name == "nid" { servers.insert(expression(field.value)) }
    if field.name == "index", case .number(let index) = field.value { indexMax = max(indexMax, index) }
    return "\(field.name)|->\(expression(field.value))"
  }

  private mutating func name(of text: String) -> String {
    if let known = names[text] { return known }
    let name = "D\(names.count)"
    names[text] = name
    definitions += "\(name) == \(text)\n"
    return name
  }
}
