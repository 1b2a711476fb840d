/**
 * The package's own types are out of reach of its `exports`. It stays at 0.7.1, because the WebAssembly of later versions
 * uses instructions that iOS 14 lacks.
 */
declare module 'opus-decoder' {
  export class OpusDecoder {
    constructor(options: { channels: number })
    ready: Promise<void>
    decodeFrame(opus: Uint8Array): { channelData: Float32Array[]; samplesDecoded: number }
    free(): void
  }
}
