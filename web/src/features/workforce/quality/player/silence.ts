const rate = 8000;

/** Returns a silent WAV file. Playing it lets the audio element be the clock while only screens were recorded. */
export function silence(seconds: number): Blob {
  const size = 2 * Math.round(seconds * rate);
  const second = new Blob([new Int16Array(rate)]);
  const samples = new Blob(Array(Math.ceil(seconds)).fill(second)).slice(0, size);
  // PCM, one channel, the rates of samples and of bytes, two bytes a frame, and 16 bits a sample.
  const format = [Uint16Array.of(1, 1), Uint32Array.of(rate, 2 * rate), Uint16Array.of(2, 16)];
  const header = ["RIFF", Uint32Array.of(36 + size), "WAVEfmt ", Uint32Array.of(16), ...format];
  return new Blob([...header, "data", Uint32Array.of(size), samples], { type: "audio/wav" });
}
