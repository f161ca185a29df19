import Foundation
import Testing

/// Evaluates the manual's alerts on the metrics of real nodes, with Prometheus's own `promtool`.
enum Alerts {
  /// The value of each series.
  typealias Scrape = [String: String]

  /// The conditions in the manual's table.
  static func conditions() throws -> [String] {
    let page = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "../../../../Documentation/Operating/Monitoring.md")
    let text = try String(contentsOf: page.standardized, encoding: .utf8)
    let section = try #require(text.components(separatedBy: "\n## ").first { $0.hasPrefix("Alerts\n") })
    return section.matches(of: #/\n\| `([^`]+)` \|/#).map { String($0.1) }
  }

  /// Reads `/metrics` as Prometheus would. With `certificate`, it uses TLS and the files of that name.
  static func scrape(_ nodes: ClosedRange<Int>, of servers: ServerProcesses, certificate: String? = nil) async throws -> Scrape {
    var scrape: Scrape = [:]
    for node in nodes {
      let text = try await metrics(of: node, servers, certificate: certificate)
      let target = #"job="fastraft",instance="\#(node)""#
      scrape["up{\(target)}"] = text == nil ? "0" : "1"
      for line in (text ?? "").split(separator: "\n") where !line.hasPrefix("#") {
        let words = line.split(separator: " ")
        // The clock of promtool starts at 0.
        let epoch = line.contains("_timestamp_seconds") ? Date.now.timeIntervalSince1970.rounded() : 0
        scrape[String(words[0]).replacing("{", with: "{\(target),")] = "\(try #require(Double(words[1])) - epoch)"
      }
    }
    return scrape
  }

  private static func metrics(of node: Int, _ servers: ServerProcesses, certificate: String?) async throws -> String? {
    guard let certificate else { return await servers.ask(node, "metrics") }
    let path = servers.directory.appending(path: certificate).path
    // The test certificates name no host.
    let result = try await Shell.run([
      "curl", "--silent", "--fail", "--insecure", "--noproxy", "*", "--cert", "\(path).pem", "--key", "\(path).key",
      "https://\(servers.address(of: 100 + node))/metrics",
    ])
    return result.status == 0 ? result.output : nil
  }

  /// The conditions that fire if the metrics change from `before` to `after`, and then stay so for two minutes.
  static func firing(from before: Scrape, to after: Scrape, in directory: URL) async throws -> [String] {
    let conditions = try conditions()
    let rules = conditions.enumerated().map { ["alert": "Row\($0)", "expr": $1, "for": "1m"] }
    let series = Set(before.keys).union(after.keys).sorted().map { name in
      ["series": name, "values": ([before[name] ?? "_"] + Array(repeating: after[name] ?? "stale", count: 3)).joined(separator: " ")]
    }
    let query = ["expr": #"group by (alertname) (ALERTS{alertstate="firing"})"#, "eval_time": "3m"]
    let files: [String: [String: Any]] = [
      "rules.yml": ["groups": [["name": "manual", "rules": rules] as [String: Any]]],
      "test.yml": [
        "rule_files": ["rules.yml"], "tests": [["interval": "1m", "input_series": series, "promql_expr_test": [query]] as [String: Any]],
      ],
    ]
    for (name, content) in files {
      try JSONSerialization.data(withJSONObject: content, options: .withoutEscapingSlashes).write(to: directory.appending(path: name))
    }
    // The query expects no alert, so promtool lists those that fire.
    let result = try await Shell.run(["promtool", "test", "rules", directory.appending(path: "test.yml").path])
    let rows = result.output.matches(of: #/alertname="Row(\d+)"/#).compactMap { Int($0.1) }
    try #require((result.status == 0) == rows.isEmpty, "\(result.output)")
    return rows.map { conditions[$0] }
  }
}
