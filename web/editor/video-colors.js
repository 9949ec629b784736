// Converts pixels to the limited range of ITU-R BT.709. Given a canvas, Chromium would encode the full range, which
// Firefox plays with every light tint turned white.

/** @type {VideoColorSpaceInit} */
export const COLOR_SPACE = { primaries: 'bt709', transfer: 'bt709', matrix: 'bt709', fullRange: false };

/**
 * Returns the Y plane, followed by the Cb and Cr planes at half the width and height.
 * @param {ImageData} image an opaque image, whose width and height are even
 */
export function toI420({ data, width, height }) {
  const [count, stride] = [width * height, 4 * width];
  const planes = new Uint8ClampedArray(count * 1.5);
  for (let pixel = 0, at = 0; pixel < count; pixel += 1, at += 4) {
    planes[pixel] = 16 + 0.1826 * data[at] + 0.6142 * data[at + 1] + 0.062 * data[at + 2];
  }
  const blockMean = (/** @type {number} */ at) => (data[at] + data[at + 4] + data[at + stride] + data[at + stride + 4]) / 4;
  for (let row = 0, block = count; row < data.length; row += 2 * stride) {
    for (let at = row; at < row + stride; at += 8, block += 1) {
      const red = blockMean(at);
      const green = blockMean(at + 1);
      const blue = blockMean(at + 2);
      planes[block] = 128 - 0.1006 * red - 0.3386 * green + 0.4392 * blue;
      planes[block + count / 4] = 128 + 0.4392 * red - 0.3989 * green - 0.0403 * blue;
    }
  }
  return planes;
}
