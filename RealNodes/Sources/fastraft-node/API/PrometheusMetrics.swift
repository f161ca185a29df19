import CoreMetrics
import Synchronization

/// A swift-metrics backend for counters and gauges that renders Prometheus's text format. The node emits no other kinds.
final class PrometheusMetrics: MetricsFactory {
  private final class Series: CounterHandler, MeterHandler {
    let value: Mutex<Double> = Mutex(0)

    func increment(by amount: Int64) { increment(by: Double(amount)) }
    func increment(by amount: Double) { value.withLock { $0 += amount } }
    func decrement(by amount: Double) { increment(by: -amount) }
    func set(_ number: Int64) { set(Double(number)) }
    func set(_ number: Double) { value.withLock { $0 = number } }
    func reset() { set(0.0) }
  }

  private struct Family {
    let type: String
    /// The metric's time series, keyed by their labels in text form, such as `node="1"`.
    var series: [String: Series] = [:]
  }

  private let families: Mutex<[String: Family]> = Mutex([:])

  var exposition: String {
    families.withLock { $0 }.sorted { $0.key < $1.key }.flatMap { name, family in
      ["# TYPE \(name) \(family.type)"]
        + family.series.sorted { $0.key < $1.key }.map { labels, series in
          let value: Double = series.value.withLock { $0 }
          return "\(name){\(labels)} \(Int64(exactly: value)?.description ?? value.description)"
        }
    }.joined(separator: "\n")
  }

  /// Returns the series with this name and these labels, creating it if necessary. Label values are only numbers and identifiers, so they
  /// need no escaping.
  private func series(_ name: String, _ dimensions: [(String, String)], type: String) -> Series {
    let labels: String = dimensions.map { "\($0)=\"\($1)\"" }.joined(separator: ",")
    return families.withLock { families in
      let series: Series = families[name]?.series[labels] ?? Series()
      families[name, default: Family(type: type)].series[labels] = series
      return series
    }
  }

  func makeCounter(label: String, dimensions: [(String, String)]) -> any CounterHandler { series(label, dimensions, type: "counter") }
  func makeMeter(label: String, dimensions: [(String, String)]) -> any MeterHandler { series(label, dimensions, type: "gauge") }
  func makeRecorder(label: String, dimensions: [(String, String)], aggregate: Bool) -> any RecorderHandler { NOOPMetricsHandler.instance }
  func makeTimer(label: String, dimensions: [(String, String)]) -> any TimerHandler { NOOPMetricsHandler.instance }
  func destroyCounter(_ handler: any CounterHandler) {}
  func destroyMeter(_ handler: any MeterHandler) {}
  func destroyRecorder(_ handler: any RecorderHandler) {}
  func destroyTimer(_ handler: any TimerHandler) {}
}
