// Encodes SVG images as a video, with the browser's encoder and Mediabunny's muxers. web/src/author/lecture/video.rs drives it.

import {
  BufferTarget, Mp4OutputFormat, Output, Quality, VideoSample, VideoSampleSource, WebMOutputFormat, getFirstEncodableVideoCodec,
} from 'mediabunny';
import { COLOR_SPACE, toI420 } from './video-colors.js';

/** @type {Record<string, { codecs: import('mediabunny').VideoCodec[], create: () => import('mediabunny').OutputFormat }>} */
const CONTAINERS = {
  mp4: { codecs: ['avc'], create: () => new Mp4OutputFormat({ fastStart: 'in-memory' }) },
  webm: { codecs: ['vp9', 'vp8'], create: () => new WebMOutputFormat() },
};
const quality = new Quality({ bitrate: 4_000_000 });
/** A still image is encoded again after this many frames, because players seek badly across long gaps. */
const MAX_HELD_FRAMES = 6;

/** @typedef {[width: number, height: number, frameRate: number]} FrameFormat */

const findCodec = (/** @type {string} */ extension, /** @type {FrameFormat} */ [width, height, frameRate]) =>
  getFirstEncodableVideoCodec(CONTAINERS[extension].codecs, { width, height, frameRate, quality });

/** @returns {Promise<HTMLImageElement>} */
const loadImage = (/** @type {string} */ svg) => new Promise((resolve, reject) => {
  // Unlike `decode`, the load event also arrives in a hidden tab.
  const image = new Image();
  image.onload = () => resolve(image);
  image.onerror = reject;
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
});

/**
 * Returns the file extensions that this browser can encode, separated by spaces.
 * @param {FrameFormat} frameFormat
 */
export async function formats(...frameFormat) {
  const extensions = Object.keys(CONTAINERS);
  const codecs = await Promise.all(extensions.map((extension) => findCodec(extension, frameFormat).catch(() => null)));
  return extensions.filter((_, index) => codecs[index]).join(' ');
}

/**
 * Starts a video. Wait for each call of the result before making the next, except for `close`.
 * @param {string} extension
 * @param {FrameFormat} frameFormat
 */
export function open(extension, ...frameFormat) {
  const [width, height, frameRate] = frameFormat;
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d', { willReadFrequently: true }));
  const output = new Output({ format: CONTAINERS[extension].create(), target: new BufferTarget() });
  /** @type {VideoSampleSource | undefined} */
  let source;
  let position = 0;

  const start = async () => {
    const codec = await findCodec(extension, frameFormat);
    if (!codec) throw new Error(`no encoder for ${extension}`);
    const track = new VideoSampleSource({ codec, quality, keyFrameInterval: 4 });
    output.addVideoTrack(track, { frameRate });
    await output.start();
    return track;
  };

  return {
    /** Appends an image that stays for a number of frames. */
    async add(/** @type {string} */ svg, /** @type {number} */ frames) {
      source ??= await start();
      context.drawImage(await loadImage(svg), 0, 0, width, height);
      const pixels = toI420(context.getImageData(0, 0, width, height));
      for (const end = position + frames; position < end;) {
        const length = Math.min(end - position, MAX_HELD_FRAMES);
        const timing = { timestamp: position / frameRate, duration: length / frameRate };
        const sample = new VideoSample(pixels, { format: 'I420', codedWidth: width, codedHeight: height, colorSpace: COLOR_SPACE, ...timing });
        try {
          await source.add(sample);
        } finally {
          sample.close();
        }
        position += length;
      }
    },

    /** Gives the page a turn. A timer would be throttled in a hidden tab. */
    idle: () => new Promise((resolve) => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = () => resolve(port1.close());
      port2.postMessage(null);
    }),

    async finish() {
      await output.finalize();
      return new Blob([/** @type {ArrayBuffer} */ (output.target.buffer)], { type: output.format.mimeType });
    },

    /** Releases the encoder. An encoder that has failed may fail again here, which has been reported already. */
    close() {
      if (output.state === 'pending' || output.state === 'started') output.cancel().catch(() => {});
    },
  };
}
