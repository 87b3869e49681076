// The text form of the module in the page: five letters for four bytes, which is 6% shorter than Base64.

/** The alphabet of Z85, with "~" for "<", which could end the element. */
const ALPHABET = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ.-:+=^!/*?&~>()[]{}@%$#';

/** The first `count` bytes; the others fill the last group. */
export function bytesOfZ85(text: string, count: number): Uint8Array {
  const digits = new Uint8Array(128);
  [...ALPHABET].forEach((letter, digit) => (digits[letter.charCodeAt(0)] = digit));
  const words = new DataView(new ArrayBuffer(text.length / 5 * 4));
  for (let group = 0; group < text.length / 5; ++group) {
    let word = 0;
    for (let place = 0; place < 5; ++place) word = word * 85 + digits[text.charCodeAt(5 * group + place)];
    words.setUint32(4 * group, word);
  }
  return new Uint8Array(words.buffer, 0, count);
}
