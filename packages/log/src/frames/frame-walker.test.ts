import { expect, it } from 'vitest';
import { checksummedFrames, encodeChecksummedFrame } from './checksummed-frames.ts';
import { type FrameWalk, FrameWalker, nextFrame } from './frame-walker.ts';

/** Frames of 40, 40 and 32 bytes. */
const content = Buffer.concat(
  [8, 8, 0].flatMap(
    (size, firstOffset) => encodeChecksummedFrame({ firstOffset, payload: [Buffer.alloc(size, 1)] }).chunks,
  ),
);

async function walk(bytes: Buffer, options: Partial<FrameWalk>): Promise<string> {
  const file = { read: async (target: Uint8Array, position: number) => bytes.subarray(position).copy(target) };
  const defaults = { file, format: checksummedFrames, from: 0, limit: content.length, windowBytes: 1, whole: true };
  const walker = new FrameWalker({ ...defaults, ...options });
  for (let text = ''; ; text += `${walker.header.firstOffset} `) {
    const step = await nextFrame(walker);
    const { position, header, headerValid } = walker;
    if (step !== 'frame') return `${text}${headerValid ? 'torn' : step} at ${position}`;
    if (options.whole !== false)
      expect(bytes.compare(walker.bytes, 0, undefined, position, position + header.sizeBytes)).toBe(0);
  }
}

it.each([1, 40, 75, 1000])('stops at the first invalid frame, with a window of %i bytes', async (windowBytes) => {
  const changed = (position: number): Buffer => Buffer.from(content).fill(7, position, position + 1);
  const cases: [Buffer, Partial<FrameWalk>, string][] = [
    [content, {}, '0 1 2 end at 112'],
    [content, { from: 40, limit: 80 }, '1 end at 80'],
    [content, { limit: 111 }, '0 1 bad at 80'],
    [content, { limit: 79 }, '0 torn at 40'],
    [content, { limit: 79, whole: false }, '0 torn at 40'],
    [changed(79), {}, '0 torn at 40'],
    [changed(79), { whole: false }, '0 1 2 end at 112'],
    [changed(44), { whole: false }, '0 bad at 40'],
    // The window still has the bytes of the frame before.
    [content.subarray(0, 40), {}, '0 bad at 40'],
    [content.subarray(0, 79), {}, '0 torn at 40'],
  ];
  for (const [bytes, options, result] of cases) expect(await walk(bytes, { windowBytes, ...options })).toBe(result);
});
