/* global AudioWorkletProcessor, registerProcessor, sampleRate */

/** Cuts the microphone's sound into packets, resampled if the device runs at another rate. */
class Capture extends AudioWorkletProcessor {
  constructor({ processorOptions }) {
    super()
    this.step = sampleRate / processorOptions.rate
    this.packet = new Float32Array(processorOptions.samples)
    this.filled = 0
    /** Where the next sample lies, from 0 at `previous` to 1 at the one after it. */
    this.between = 0
    this.previous = 0
  }

  process([[input]]) {
    for (const sample of input ?? []) {
      for (; this.between < 1; this.between += this.step) {
        this.packet[this.filled++] = this.previous + (sample - this.previous) * this.between
        if (this.filled < this.packet.length) continue
        this.port.postMessage(this.packet)
        this.filled = 0
      }
      this.between -= 1
      this.previous = sample
    }
    return true
  }
}

registerProcessor('capture', Capture)
