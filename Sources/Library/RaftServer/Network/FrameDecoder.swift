#if RealNodes
  import NIOCore

  /// Splits a stream into frames with a four-byte length prefix. The length is checked before the frame is buffered.
  struct FrameDecoder: ByteToMessageDecoder {
    typealias InboundOut = ByteBuffer

    struct FrameTooLong: Error, CustomStringConvertible {
      var byteCount: Int
      var byteCountMax: Int
      var description: String { "received a frame of \(byteCount) bytes, but the limit is \(byteCountMax)" }
    }

    /// Whether the first frame, the handshake, has been read. That frame has a much lower size limit than later ones.
    private var hasHandshake = false
    private let byteCountMax: Int

    init(byteCountMax: Int) { self.byteCountMax = byteCountMax }

    mutating func decode(context: ChannelHandlerContext, buffer: inout ByteBuffer) throws -> DecodingState {
      guard let count = buffer.getInteger(at: buffer.readerIndex, as: UInt32.self) else { return .needMoreData }
      // TLS starts with a handshake record or an alert.
      if !hasHandshake && [0x1603, 0x1503].contains(count >> 16) { throw PeerRejection(PeerRejection.tlsMismatch) }
      let limit = hasHandshake ? byteCountMax : Handshake.byteCountMax
      if count > limit { throw FrameTooLong(byteCount: Int(count), byteCountMax: limit) }
      guard buffer.readableBytes >= 4 + Int(count) else { return .needMoreData }
      buffer.moveReaderIndex(forwardBy: 4)
      guard let frame = buffer.readSlice(length: Int(count)) else { return .needMoreData }
      hasHandshake = true
      context.fireChannelRead(wrapInboundOut(frame))
      return .continue
    }

    mutating func decodeLast(context: ChannelHandlerContext, buffer: inout ByteBuffer, seenEOF: Bool) throws -> DecodingState {
      .needMoreData
    }
  }

  extension ByteBuffer {
    mutating func writeFrame(_ bytes: [UInt8]) {
      writeInteger(UInt32(bytes.count))
      writeBytes(bytes)
    }
  }

  extension Channel {
    func sendFrame(_ bytes: [UInt8]) {
      var buffer: ByteBuffer = allocator.buffer(capacity: bytes.count + 4)
      buffer.writeFrame(bytes)
      writeAndFlush(buffer, promise: nil)
    }
  }
#endif
