#if RealNodes
  #if canImport(Darwin)
    import Darwin
  #elseif canImport(Musl)
    import Musl
  #else
    import Glibc
  #endif

  /// The `Date` header (RFC 9110, section 6.6.1). It is formatted at most once a second.
  struct HTTPDate {
    private static let days: [String] = ["Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"]
    private static let months: [String] = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"]

    private var latest: (seconds: time_t, text: String)?

    mutating func text(at seconds: time_t = time(nil)) -> String {
      if let latest, latest.seconds == seconds { return latest.text }
      var (instant, parts): (time_t, tm) = (seconds, tm())
      gmtime_r(&instant, &parts)
      func padded(_ number: Int32) -> String { number < 10 ? "0\(number)" : "\(number)" }
      let day: String =
        "\(Self.days[Int(parts.tm_wday)]), \(padded(parts.tm_mday)) \(Self.months[Int(parts.tm_mon)]) \(parts.tm_year + 1900)"
      let text: String = "\(day) \(padded(parts.tm_hour)):\(padded(parts.tm_min)):\(padded(parts.tm_sec)) GMT"
      latest = (seconds, text)
      return text
    }
  }
#endif
